using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What is settled before a meeting: the policy, permission to vote on phones, and exclusions.</summary>
[Tags("Votes")]
[OpenToUnconfirmed]
internal sealed class VotingRulesRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/meeting-policy", Policy);
        api.MapLazyPost("/meeting-policy", async (SetMeetingPolicy request, Acting acting, MeetingPolicies policies) =>
            Answers.Done(await policies.Set(acting, request))
        );
        api.MapLazyGet("/nodes/{id}/voting", Read).Shows(Shown.Attendance, MemberActions.Look, "names");
        api.MapLazyPost(
            "/nodes/{id}/phone-votes",
            async (string id, AllowPhones request, Acting acting, PhonePermissions phones) =>
                Answers.Done(await phones.Set(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/exclusions",
            async (string id, RequestExclusion request, Acting acting, Exclusions exclusions) =>
                Answers.Done(await exclusions.Request(acting, id, request))
        );
        api.MapLazyPost(
            "/exclusions/{id}",
            async (string id, DecideExclusion request, Acting acting, Exclusions exclusions) =>
                Answers.Done(await exclusions.Decide(acting, id, request))
        );
    }

    private static async Task<Answer<MeetingPolicyView>> Policy(
        Acting acting,
        MeetingPolicies policies,
        HubCalendar calendar,
        TimeProvider clock
    )
    {
        var (today, maySet) = (calendar.DateOf(clock.Now()), Rights.AuthorizePolicy(acting) is null);
        return new MeetingPolicyView(
            today,
            await policies.On(today),
            await policies.Versions(),
            maySet,
            maySet ? await policies.Committees() : []
        );
    }

    private static async Task<Answer<NodeVotingView>> Read(
        string id,
        Acting acting,
        NodeAccess access,
        PhonePermissions phones,
        Exclusions exclusions,
        Showing showing,
        HubCalendar calendar,
        TimeProvider clock,
        NodeQueries nodes,
        CancellationToken cancellation
    )
    {
        if (await access.OpenAsync(id, acting.Actor.Member, cancellation) is not { Node: var node })
        {
            return CommonRefusals.NotFound;
        }

        if (Rights.AuthorizePersonnel(acting, node.Path) is { } refusal)
        {
            return refusal;
        }

        var requested = await exclusions.GetAll(id);
        showing.LogAccessTo(requested.Count > 0 ? [id] : []);
        return new NodeVotingView(
            calendar.DateOf(clock.Now()),
            node.Name,
            PhonePermissions.AuthorizeAbove(acting, node) is null,
            await phones.Latest(id),
            [.. requested],
            [
                .. (await nodes.WithBelow([id], cancellation)).Select(static one => new DeskNodeView(
                    one.Id,
                    one.Name,
                    one.Kind
                )),
            ]
        );
    }
}

/// <summary>The policy that applies today, and all its versions.</summary>
internal sealed record MeetingPolicyView(
    DateOnly Today,
    MeetingPolicy Policy,
    MeetingPolicyVersion[] Versions,
    bool MaySet,
    IReadOnlyList<CommitteeName> Committees
);

/// <summary>What the level above has allowed an organisation.</summary>
/// <param name="Above">The reader speaks for the level above.</param>
/// <param name="Nodes">This organisation and those directly below it, so that a 党委 can reach the branches of a 总支.</param>
internal sealed record NodeVotingView(
    DateOnly Today,
    string Name,
    bool Above,
    PhoneConsent? Phones,
    Exclusion[] Exclusions,
    DeskNodeView[] Nodes
);
