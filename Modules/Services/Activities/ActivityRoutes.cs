namespace Modules.Services;

/// <summary>Activities: proposing them, finding a host, places, and the live part.</summary>
[Tags("Activities")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
internal sealed class ActivityRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/activities", async (Acting acting, ActivityQueries activities) =>
            Answers.Ok(await activities.List(acting))
        );
        api.MapLazyPost("/activities", async (ProposeActivity request, Acting acting, ActivityService activities) =>
                Made(await activities.Propose(acting, request))
            )
            .Creates();
        api.MapLazyGet("/activities/units", async (string? q, Acting acting, Hosts hosts) =>
            Answers.Ok(new HostUnitsView(await hosts.Find(acting, q)))
        );

        var one = api.MapGroup("/activities/{id}");
        api.MapLazyGet("/activities/{id}", async (string id, Acting acting, ActivityQueries activities) =>
                Answers.Found(await activities.View(acting, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/activities/{id}",
            async (string id, ChangeActivity request, Acting acting, ActivityService activities) =>
                Answers.Done(await activities.Change(acting, id, request))
        );
        one.MapLazyPost(
            "/cancel",
            async (string id, ReasonedRequest request, Acting acting, ActivityService activities) =>
                Answers.Done(await activities.Cancel(acting, id, request))
        );
        one.MapLazyPost(
            "/restore",
            async (string id, TakeStepBack request, Acting acting, ActivityAmendments amendments) =>
                Answers.Done(await amendments.Restore(acting, id, request))
        );
        one.MapLazyPost(
            "/withdraw-award",
            async (string id, TakeStepBack request, Acting acting, ActivityAmendments amendments) =>
                Answers.Done(await amendments.WithdrawAward(acting, id, request))
        );
        one.MapLazyPost("/join", async (string id, JoinActivity request, Acting acting, ActivityPlaces places) =>
            Answers.Done(await places.Join(acting, id, request))
        );
        one.MapLazyPost("/leave", async (string id, ActivityRequest request, Acting acting, ActivityPlaces places) =>
            Answers.Done(await places.Leave(acting, id, request))
        );
        one.MapLazyGet("/roster", async (string id, Acting acting, ActivityPlaces places, Showing showing) =>
                Looked(await places.Roster(acting, id), id, showing)
            )
            .Shows(Shown.SignUp, ActivityActions.Look);
        one.MapLazyPost("/room", async (string id, Acting acting, ActivityRooms rooms) =>
                Made(await rooms.Open(acting, id))
            )
            .Creates();

        one.MapLazyPost("/seek", async (string id, SeekHost request, Acting acting, HostSearch hosting) =>
            Answers.Done(await hosting.Seek(acting, id, request))
        );
        one.MapLazyPost("/rethink", async (string id, ActivityRequest request, Acting acting, HostSearch hosting) =>
            Answers.Done(await hosting.Rethink(acting, id, request))
        );
        one.MapLazyPost("/host", async (string id, UnitRequest request, Acting acting, HostSearch hosting) =>
            Answers.Done(await hosting.Accept(acting, id, request))
        );
        one.MapLazyPost("/decline", async (string id, DeclineHosting request, Acting acting, HostSearch hosting) =>
            Answers.Done(await hosting.Decline(acting, id, request))
        );

        one.MapLazyPost("/bid", async (string id, PlaceBid request, Acting acting, Bidding bidding) =>
            Answers.Done(await bidding.Bid(acting, id, request))
        );
        one.MapLazyGet("/jurors", async (string id, string? q, Acting acting, Jury jury) =>
                Answers.Found(await jury.Choices(acting, id, q) is { } people ? new JurorChoicesView(people) : null)
            )
            .Shows(Shown.Office);
        one.MapLazyPost("/jury", async (string id, NameJury request, Acting acting, Jury jury) =>
            Answers.Done(await jury.Name(acting, id, request))
        );
        one.MapLazyPost("/marks", async (string id, MarkBid request, Acting acting, Jury jury) =>
            Answers.Done(await jury.Mark(acting, id, request))
        );
        one.MapLazyPost("/count", async (string id, ActivityRequest request, Acting acting, Jury jury) =>
            Answers.Done(await jury.Count(acting, id, request))
        );
        one.MapLazyPost("/award", async (string id, AwardBid request, Acting acting, Bidding bidding) =>
            Answers.Done(await bidding.Award(acting, id, request))
        );
    }

    internal static Answer<ActivityIdView> Made(CommandOutcome outcome) =>
        outcome.Refusal ?? Answers.Created(new ActivityIdView(outcome.Result));

    internal static Answer<SignUpList> Looked(SignUpList? list, string id, Showing showing) =>
        Answers.Found(showing.WithAccessLog(list, list?.Node, id));
}

/// <summary>Of the activity, project, gathering or picture that was made.</summary>
internal sealed record ActivityIdView(string Id);

internal sealed record HostUnitsView(IReadOnlyList<HostUnit> Units);

internal sealed record JurorChoicesView(IReadOnlyList<JurorChoice> People);
