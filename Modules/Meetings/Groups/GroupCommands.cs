using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Brings a request about a group to the room that decides it, for members and guests alike.</summary>
internal sealed class GroupCommands(ILiveRooms rooms, Breakouts breakouts, IGrainFactory grains) : IWebFeature
{
    public static bool IsGroup(string id) => Shape.Id(id) && RoomId.IsGroup(id);

    public async Task<Refusal?> Call(string group, Actor actor, GroupCallRequest request) =>
        !IsGroup(group) ? CommonRefusals.NotFound
        : request.On is not { } on ? CommonRefusals.Invalid
        : (await rooms.Submit(group, new CallChair(actor, on))).Refusal;

    /// <summary>The group takes it while it is out, and the hall afterwards.</summary>
    public async Task<Refusal?> Summarise(string group, Actor actor, SummaryRequest request)
    {
        if (!IsGroup(group))
        {
            return CommonRefusals.NotFound;
        }

        if (request.Step is not { } step || !Enum.IsDefined(step))
        {
            return CommonRefusals.Invalid;
        }

        var hall = await breakouts.FindHallOfEnded(group);
        if (hall is null)
        {
            var refusal = (await rooms.Submit(group, new WriteSummary(actor, step, request.Text))).Refusal;
            // The recall may have come in between.
            if (refusal is null || (hall = await breakouts.FindHallOfEnded(group)) is null)
            {
                return refusal;
            }
        }

        return (
            await rooms.Submit(hall, new WriteLateSummary(actor, group, step, request.Text, request.Replaces))
        ).Refusal;
    }

    /// <summary>Answers once the old group has let the person go.</summary>
    public async Task<Refusal?> Move(string hall, Actor actor, GroupMove request)
    {
        if (!Shape.Id(request.Member) || !Shape.Id(request.Group))
        {
            return CommonRefusals.Invalid;
        }

        var moved = await rooms.Submit(hall, new MoveToGroup(actor, request.Member, request.Group));
        if (moved.Group is { } left)
        {
            // The move is stored. A group that cannot be reached now reads its row again within seconds.
            await grains
                .GetGrain<IBreakoutGrain>(left)
                .Refresh()
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return moved.Refusal;
    }
}
