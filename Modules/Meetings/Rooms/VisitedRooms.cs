using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Where a member may hold a seat.</summary>
public sealed class VisitedRooms(HubDatabase database) : IFeature
{
    /// <summary>The open gatherings that the member has entered.</summary>
    public async Task<IEnumerable<string>> GetAll(string member) =>
        (
            await database.Query<string>(
                $"""
                select distinct m.gathering from attendance_mark m join gathering g on g.id = m.gathering
                where m.member = {member} and g.state = {GatheringState.Open}
                """
            )
        ).Where(static id => !RoomId.IsChat(id));
}
