using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>How far a summons has got.</summary>
[Tags("Inbox")]
[OpenToUnconfirmed]
internal sealed class ReachRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/gatherings/{id}/reached", Reached).Shows(Shown.Attendance);

    private static async Task<Answer<Reached>> Reached(
        Entrance? entrance,
        ReachQueries reach,
        bool detail = false,
        CancellationToken cancellation = default
    ) =>
        entrance is null ? CommonRefusals.NotFound
        : RosterScope.AuthorizeRoster(entrance.Gathering.Info, entrance.Actor) is { } refusal ? refusal
        : await reach.Read(entrance.Gathering, entrance.Actor, detail, cancellation);
}
