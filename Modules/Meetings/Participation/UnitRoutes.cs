using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A gathering branch by branch. The live counts come from the hub method <c>WatchUnits</c>.</summary>
[Tags("Participation")]
[OpenToUnconfirmed]
internal sealed class UnitRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/units", Read);
        api.MapLazyGet("/gatherings/{id}/units/people", People).Shows(Shown.Attendance, RosterActions.Look, "all");
        api.MapLazyPost("/gatherings/{id}/units/remind", Remind);
    }

    /// <summary>Where members of a virtual branch are registered is not for its leader to know.</summary>
    internal static Refusal? Validate(Entrance? entrance) =>
        HasUnits(entrance)
            ? RosterScope.AuthorizeRoster(entrance!.Gathering.Info, entrance.Actor)
            : CommonRefusals.NotFound;

    private static bool HasUnits(Entrance? entrance) =>
        entrance is not null && !OutsideTree.IsOutside(entrance.Gathering.Info.NodePath);

    private static async Task<Answer<UnitTurnout[]>> Read(
        Entrance? entrance,
        UnitTurnouts units,
        CancellationToken cancellation
    ) => Validate(entrance) is { } refusal ? refusal : await units.GetAll(entrance!.Gathering, cancellation);

    private static async Task<Answer<UnitPeopleView>> People(
        Entrance? entrance,
        UnitPeopleReader people,
        Showing showing,
        string? node,
        bool withBelow = false,
        CancellationToken cancellation = default
    )
    {
        if (!HasUnits(entrance) || !Shape.Id(node))
        {
            return HasUnits(entrance) ? CommonRefusals.Invalid : CommonRefusals.NotFound;
        }

        var (refusal, view, reader) = await people.Read(entrance!, node, withBelow, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        showing.ReadAs(reader);
        return showing.WithAccessLog(view, entrance!.Id, node);
    }

    private static async Task<Answer> Remind(RemindUnitRequest request, Entrance? entrance, ILiveRooms rooms) =>
        Answers.Done(
            !HasUnits(entrance) ? CommonRefusals.NotFound
            : !Shape.Id(request.Node) ? CommonRefusals.Invalid
            : (
                await rooms.Submit(entrance!.Id, new RemindUnit(entrance.Actor, request.Node, request.WithBelow))
            ).Refusal
        );
}

/// <summary>Calls the absent of one organisation once more.</summary>
/// <param name="WithBelow">Also those of the branches below it.</param>
internal sealed record RemindUnitRequest(string? Node, bool WithBelow = false);
