using System.Text.Json.Serialization;
using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>Publishes one decision or vote of a committee's minutes, or takes it back.</summary>
public sealed record PublishDecision(string? RequestId, string? Decision, [property: JsonRequired] bool Published);

/// <summary>A decision that members may read. <paramref name="Passed"/> is absent if there was no vote.</summary>
[method: ExplicitConstructor]
public sealed record PublishedDecision(
    [property: JsonIgnore] string Gathering,
    string Decision,
    string Text,
    bool? Passed
);

/// <summary>All that other members learn of a committee's meeting.</summary>
public sealed record CommitteeMeeting(
    string Organisation,
    GatheringType Type,
    DateTimeOffset At,
    PublishedDecision[] Decisions
);

/// <summary>党务公开</summary>
public sealed class PublishedDecisions(CommandRunner commands, HubDatabase database, MinutesService minutes) : IFeature
{
    private static readonly string[] Committees =
    [
        .. Enum.GetValues<GatheringType>()
            .Where(static type => type.IsCommittee())
            .Select(static type => type.ToString()),
    ];

    public static bool AppliesTo(GatheringSummary meeting) =>
        meeting.Info.Type.IsCommittee() && meeting.Terms.State == GatheringState.Signed;

    public Task<Refusal?> Set(Actor actor, GatheringSummary meeting, PublishDecision request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"publish {meeting.Info.Id} {request.Decision} {request.Published}",
            async now =>
            {
                var id = meeting.Info.Id;
                if (
                    !AppliesTo(meeting)
                    || (await Publishable(meeting)).FirstOrDefault(it => it.Decision == request.Decision)
                        is not { } decision
                )
                {
                    return MinutesRefusals.Publish;
                }

                return request.Published
                    ? new Changes()
                        .Audit(MinutesActions.Publish, id)
                        .May(
                            $"""
                            insert into published_decision (gathering, decision, text, passed, at)
                                values ({id}, {decision.Decision}, {decision.Text}, {decision.Passed}, {now})
                            on conflict do nothing
                            """
                        )
                    : new Changes()
                        .Audit(MinutesActions.Unpublish, id)
                        .May(
                            $"delete from published_decision where gathering = {id} and decision = {decision.Decision}"
                        );
            }
        );

    public Task<IReadOnlyList<PublishedDecision>> GetAll(params string[] gatherings) =>
        database.Query<PublishedDecision>(
            $"select gathering, decision, text, passed from published_decision where gathering in {gatherings} order by at, decision"
        );

    /// <summary>A page of the meetings of the committees over a Party member, the latest first.</summary>
    public async Task<CommitteeMeeting[]> For(Actor reader, int skip)
    {
        var nodes = Rights.IsPartyMember(reader.Category) ? reader.Path.Split('/') : [];
        var meetings = await database.Query<(string Id, string Name, GatheringType Type, DateTimeOffset At)>(
            $"""
            select g.id, g.node_name, g.type, g.opens_at from gathering g
            where g.node in {nodes} and g.type in {Committees} and g.state || '' in ('Closed', 'Signed')
            order by g.opens_at desc, g.id limit {Paging.Default} offset {skip}
            """
        );
        var decisions = (await GetAll([.. meetings.Select(static it => it.Id)])).ToLookup(static it => it.Gathering);
        return [.. meetings.Select(it => new CommitteeMeeting(it.Name, it.Type, it.At, [.. decisions[it.Id]]))];
    }

    private async Task<IEnumerable<PublishedDecision>> Publishable(GatheringSummary meeting) =>
        (await minutes.Items(meeting)).SelectMany(item =>
            item.Decisions.Select(it => new PublishedDecision(meeting.Info.Id, it.Id, it.Text, null))
                .Concat(
                    item.Votes.Where(static it => it.Result is not null)
                        .Select(it => new PublishedDecision(meeting.Info.Id, it.Id, it.Title, it.Passed))
                )
        );
}
