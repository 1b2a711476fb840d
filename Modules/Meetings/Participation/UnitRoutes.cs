using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who is here now, branch by branch.</summary>
[Tags("Participation")]
[OpenToUnconfirmed]
internal sealed class UnitRoutes : IRoutes
{
    /// <summary>Reminders that wait in the room's queue at once, so that messages get through between them.</summary>
    private const int AtOnce = 100;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/units", Read);
        api.MapLazyPost("/gatherings/{id}/units/remind", Remind);
    }

    private static async Task<Answer<UnitTurnout[]>> Read(
        Entrance? entrance,
        UnitTurnouts units,
        CancellationToken cancellation
    ) => Validate(entrance) is { } refusal ? refusal : (await units.GetAll(entrance!.Id, cancellation)).ToArray();

    private static async Task<Answer> Remind(
        RemindUnit request,
        Entrance? entrance,
        UnitTurnouts units,
        ILiveRooms rooms,
        CancellationToken cancellation
    )
    {
        if ((Validate(entrance) ?? (Shape.Id(request.Node) ? null : CommonRefusals.Invalid)) is { } refusal)
        {
            return refusal;
        }

        var answers = new List<RoomAnswer>();
        foreach (var some in (await units.Absent(entrance!.Id, request.Node!, cancellation)).Chunk(AtOnce))
        {
            answers.AddRange(
                await Task.WhenAll(some.Select(member => rooms.Submit(entrance.Id, new Remind(entrance.Actor, member))))
            );
        }

        // Somebody who was reminded a moment ago does not keep the others from being called.
        return Answers.Done(answers.Exists(static it => it.Refusal is null) ? null : answers.FirstOrDefault()?.Refusal);
    }

    /// <summary>Where members of a virtual branch are registered is not for its leader to know.</summary>
    internal static Refusal? Validate(Entrance? entrance) =>
        entrance is not { Gathering.Info: var info } || OutsideTree.IsOutside(info.NodePath)
            ? CommonRefusals.NotFound
            : RosterScope.AuthorizeRoster(info, entrance.Actor);
}

/// <summary>Calls the absent of one branch once more.</summary>
internal sealed record RemindUnit(string? Node);
