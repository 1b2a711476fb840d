using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// Queues members who are entering a gathering, through the <see cref="AdmissionQueue"/>. Each member has one place on
/// this web node, which survives a reload or a lost connection, and does not wait again for the gathering that they
/// entered last. Its officers, chair and lecturer do not wait.
/// </summary>
public sealed class WaitingLine(AdmissionQueue admission, RelayDirectory relays, EntranceWaits waits, TimeProvider time)
{
    /// <summary>
    /// Each member's latest place. It is never removed, and while it waits it serves for any gathering.
    /// </summary>
    private readonly Dictionary<string, Place> _places = new(StringComparer.Ordinal);

    /// <summary>Completes when the member may go on.</summary>
    /// <param name="waited">How long the connection had waited before the member was identified.</param>
    public Task WaitForTurn(Actor actor, string gathering, Lane lane, TimeSpan waited = default)
    {
        var since = time.GetUtcNow() - waited;
        if (relays.Find(gathering)?.Room is { } room && Leads(actor, room))
        {
            return RecordWaitAfter(Task.CompletedTask);
        }

        lock (_places)
        {
            var place = _places.GetValueOrDefault(actor.Member);
            if (place is null || place.Turn.IsCompleted)
            {
                // A member who has already had their turn for this gathering does not queue again.
                var turn = place?.Gathering == gathering ? Task.CompletedTask : admission.PassAsync(lane);
                _places[actor.Member] = place = new Place(gathering, RecordWaitAfter(turn));
            }

            return place.Turn;
        }

        async Task RecordWaitAfter(Task turn)
        {
            await turn;
            waits.RecordWait(gathering, actor.Member, since).Ignore();
        }
    }

    private static bool Leads(Actor actor, RelayRoom room) =>
        // No refusal to read the roster means that the actor is one of the gathering's officers.
        room.AuthorizeRoster(actor)
            is null
        || room.Proceedings?.Chair?.Member == actor.Member
        || room.Proceedings?.Lecturer?.Member == actor.Member;

    private sealed record Place(string Gathering, Task Turn);
}
