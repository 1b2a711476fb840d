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
        api.MapLazyPost("/activities", async (ProposeActivity asked, Acting by, ActivityService activities) =>
                Made(await activities.Propose(by, asked))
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
            async (string id, ChangeActivity asked, Acting by, ActivityService activities) =>
                Answers.Done(await activities.Change(by, id, asked))
        );
        one.MapLazyPost("/cancel", async (string id, ReasonedRequest asked, Acting by, ActivityService activities) =>
            Answers.Done(await activities.Cancel(by, id, asked))
        );
        one.MapLazyPost("/restore", async (string id, TakeStepBack request, Acting by, ActivityAmendments amendments) =>
            Answers.Done(await amendments.Restore(by, id, request))
        );
        one.MapLazyPost(
            "/withdraw-award",
            async (string id, TakeStepBack request, Acting by, ActivityAmendments amendments) =>
                Answers.Done(await amendments.WithdrawAward(by, id, request))
        );
        one.MapLazyPost("/join", async (string id, JoinActivity asked, Acting by, ActivityPlaces places) =>
            Answers.Done(await places.Join(by, id, asked))
        );
        one.MapLazyPost("/leave", async (string id, ActivityRequest asked, Acting by, ActivityPlaces places) =>
            Answers.Done(await places.Leave(by, id, asked))
        );
        one.MapLazyGet("/roster", async (string id, Acting by, ActivityPlaces places, Showing showing) =>
                Looked(await places.Roster(by, id), id, showing)
            )
            .Shows(Shown.SignUp, ActivityActions.Look);
        one.MapLazyPost("/room", async (string id, Acting by, ActivityRooms rooms) => Made(await rooms.Open(by, id)))
            .Creates();

        one.MapLazyPost("/seek", async (string id, SeekHost asked, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Seek(by, id, asked))
        );
        one.MapLazyPost("/rethink", async (string id, ActivityRequest asked, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Rethink(by, id, asked))
        );
        one.MapLazyPost("/host", async (string id, UnitRequest asked, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Accept(by, id, asked))
        );
        one.MapLazyPost("/decline", async (string id, DeclineHosting asked, Acting by, HostSearch hosting) =>
            Answers.Done(await hosting.Decline(by, id, asked))
        );

        one.MapLazyPost("/bid", async (string id, PlaceBid asked, Acting by, Bidding bidding) =>
            Answers.Done(await bidding.Bid(by, id, asked))
        );
        one.MapLazyGet("/jurors", async (string id, string? q, Acting by, Jury jury) =>
                Answers.Found(await jury.Choices(by, id, q) is { } people ? new JurorChoicesView(people) : null)
            )
            .Shows(Shown.Office);
        one.MapLazyPost("/jury", async (string id, NameJury asked, Acting by, Jury jury) =>
            Answers.Done(await jury.Name(by, id, asked))
        );
        one.MapLazyPost("/marks", async (string id, MarkBid asked, Acting by, Jury jury) =>
            Answers.Done(await jury.Mark(by, id, asked))
        );
        one.MapLazyPost("/count", async (string id, ActivityRequest asked, Acting by, Jury jury) =>
            Answers.Done(await jury.Count(by, id, asked))
        );
        one.MapLazyPost("/award", async (string id, AwardBid asked, Acting by, Bidding bidding) =>
            Answers.Done(await bidding.Award(by, id, asked))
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
