using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Services;

/// <summary>Activities: proposing them, finding a host, places, and the live part.</summary>
[Tags("Activities")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
public sealed class ActivityRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/activities", async (Acting by, ActivityQueries activities) =>
            Answers.Ok(await activities.List(by))
        );
        api.MapLazyPost("/activities", async (ProposeActivity request, Acting by, ActivityService activities) =>
                Made(await activities.Propose(by, request))
            )
            .Creates();
        api.MapLazyGet("/activities/units", async (string? q, Acting by, Hosts hosts) =>
            Answers.Ok(new HostUnitsView(await hosts.Find(by, q)))
        );

        var one = api.MapGroup("/activities/{id}");
        api.MapLazyGet("/activities/{id}", async (string id, Acting by, ActivityQueries activities) =>
                Answers.Found(await activities.View(by, id))
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/activities/{id}",
            async (string id, ChangeActivity request, Acting by, ActivityService activities) =>
                Answers.Done(await activities.Change(by, id, request))
        );
        one.MapLazyPost("/cancel", async (string id, ReasonedRequest request, Acting by, ActivityService activities) =>
            Answers.Done(await activities.Cancel(by, id, request))
        );
        one.MapLazyPost("/restore", async (string id, TakeStepBack request, Acting by, ActivityAmendments amendments) =>
            Answers.Done(await amendments.Restore(by, id, request))
        );
        one.MapLazyPost(
            "/withdraw-award",
            async (string id, TakeStepBack request, Acting by, ActivityAmendments amendments) =>
                Answers.Done(await amendments.WithdrawAward(by, id, request))
        );
        one.MapLazyPost("/join", async (string id, JoinActivity request, Acting by, ActivityPlaces places) =>
            Answers.Done(await places.Join(by, id, request))
        );
        one.MapLazyPost("/leave", async (string id, ActivityRequest request, Acting by, ActivityPlaces places) =>
            Answers.Done(await places.Leave(by, id, request))
        );
        one.MapLazyGet("/roster", async (string id, Acting by, ActivityPlaces places, Showing showing) =>
                Looked(await places.Roster(by, id), id, showing)
            )
            .Shows(Shown.SignUp, ActivityActions.Look);
        one.MapLazyPost("/room", async (string id, Acting by, ActivityRooms rooms) => Made(await rooms.Open(by, id)))
            .Creates();

        one.MapLazyPost("/seek", async (string id, SeekHost request, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Seek(by, id, request))
        );
        one.MapLazyPost("/rethink", async (string id, ActivityRequest request, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Rethink(by, id, request))
        );
        one.MapLazyPost("/host", async (string id, UnitRequest request, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Accept(by, id, request))
        );
        one.MapLazyPost("/decline", async (string id, DeclineHosting request, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Decline(by, id, request))
        );

        one.MapLazyPost("/bid", async (string id, PlaceBid request, Acting by, Bidding bidding) =>
            Answers.Done(await bidding.Bid(by, id, request))
        );
        one.MapLazyGet("/jurors", async (string id, string? q, Acting by, Jury jury) =>
                Answers.Found(await jury.Choices(by, id, q) is { } people ? new JurorChoicesView(people) : null)
            )
            .Shows(Shown.Office);
        one.MapLazyPost("/jury", async (string id, NameJury request, Acting by, Jury jury) =>
            Answers.Done(await jury.Name(by, id, request))
        );
        one.MapLazyPost("/marks", async (string id, MarkBid request, Acting by, Jury jury) =>
            Answers.Done(await jury.Mark(by, id, request))
        );
        one.MapLazyPost("/count", async (string id, ActivityRequest request, Acting by, Jury jury) =>
            Answers.Done(await jury.Count(by, id, request))
        );
        one.MapLazyPost("/award", async (string id, AwardBid request, Acting by, Bidding bidding) =>
            Answers.Done(await bidding.Award(by, id, request))
        );
    }

    internal static Answer<ActivityIdView> Made(CommandOutcome outcome) =>
        outcome.Refusal ?? Answers.Created(new ActivityIdView(outcome.Result));

    internal static Answer<SignUpList> Looked(SignUpList? list, string id, Showing showing) =>
        Answers.Found(showing.Look(list, list?.Node, id));
}

/// <summary>Of the activity, project, gathering or picture that was made.</summary>
public sealed record ActivityIdView(string Id);

public sealed record HostUnitsView(IReadOnlyList<HostUnit> Units);

public sealed record JurorChoicesView(IReadOnlyList<JurorChoice> People);
