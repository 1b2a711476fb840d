using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Grains.Gatherings;

namespace Modules.Services;

/// <summary>The live part of an activity: a 闪聚 of a host, whose roster is the activity's.</summary>
internal sealed class ActivityRooms(
    HubDatabase database,
    ActivityStore store,
    ActivityPlaces places,
    Summoning summoning,
    IOrganisationStore organisation,
    IGrainFactory grains,
    TimeProvider clock
) : IFeature
{
    /// <summary>Answers the gathering's id. While one is open, that is the one.</summary>
    public async Task<CommandOutcome> Open(Actor actor, string id)
    {
        if (
            await store.Visible(actor, id) is not { } row
            || await store.HostedBy(actor, row) is not { } host
            || await organisation.Node(host, default) is not { } node
        )
        {
            return new CommandOutcome(CommonRefusals.NotFound, "");
        }

        var now = clock.Now();
        var rooms = await database.Query<(string Id, GatheringState State)>(
            $"select id, state from gathering where activity = {id}"
        );
        if (rooms.FirstOrDefault(static it => it.State == GatheringState.Open).Id is { } open)
        {
            return new CommandOutcome(null, open);
        }

        if ((await places.Options(id)).Where(it => IsOn(it, now)).MaxBy(static it => it.EndsAt) is not { } option)
        {
            return new CommandOutcome(ActivityRefusals.Room, "");
        }

        // Hosts who tap at once name the same gathering.
        var room =
            RoomId.PrefixOf(RoomKind.Meeting)
            + Base64Url.EncodeToString(
                SHA256
                    .HashData(
                        Encoding.UTF8.GetBytes($"{id} {rooms.Count(static it => it.State != GatheringState.Planned)}")
                    )
                    .AsSpan(0, 16)
            );
        var info = summoning.BuildInfo(actor, node, GatheringType.Flash) with
        {
            Id = room,
            Activity = id,
            Topic = row.Title,
            Place = row.Place,
            Guests = !row.MembersOnly,
        };
        var length = TimeSpan.FromTicks(
            Math.Clamp((option.EndsAt - now).Ticks, RoomLimits.DefaultLength.Ticks, RoomLimits.MaxLength.Ticks)
        );
        var answer = await grains.GetGrain<IGatheringGrain>(room).Summon(actor, info, length);
        return new CommandOutcome(answer.Refusal == CommonRefusals.Conflict ? null : answer.Refusal, room);
    }

    internal static bool IsOn(OptionView option, DateTimeOffset now) =>
        option.StartsAt - ActivityRoster.Early <= now && now < option.EndsAt;
}
