using Grains.Gatherings;
using Platform.Http;

namespace Web.Live;

public sealed partial class ActivityHub
{
    /// <summary>The seat shows that the caller may read the log, so thousands can ask without a query each.</summary>
    public async Task<IHubAnswer> Highlights(string? gathering)
    {
        if (!Shape.Id(gathering) || Me().Seats.Find(gathering) is null || relays.Find(gathering) is not { } relay)
        {
            return new Done(GatheringRefusals.NotInside);
        }

        return RoomId.IsMeeting(gathering) ? await highlights.Get(relay.Room) : new Done(CommonRefusals.Invalid);
    }

    public Task<IHubAnswer> Pin(string? gathering, long seq, bool on) =>
        Command(gathering, me => new PinMessage(me, seq, on));

    public Task<IHubAnswer> PauseWriting(string? gathering, bool on) =>
        Command(gathering, me => new PauseWriting(me, on));

    public Task<IHubAnswer> InviteToSpeak(string? gathering, string? member) =>
        Command(gathering, me => new GiveFloor(me, Shape.Short(member)) { IsInvitation = true });
}
