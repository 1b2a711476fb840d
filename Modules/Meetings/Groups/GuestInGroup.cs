using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A guest who belongs to the group in the route right now. Null for anybody else.</summary>
internal sealed record GuestInGroup(string Group, GuestCaller Guest)
{
    public Actor Actor => Guest.Actor;

    public Task<RoomAnswer> Submit(Func<Actor, RoomCommand> command) => Guest.Rooms.Submit(Group, command(Actor));

    // The hall is asked every time, so a move ends everything at once, and the guest keeps their seat there.
    public static async ValueTask<GuestInGroup?> BindAsync(HttpContext context)
    {
        if (await GuestCaller.BindAsync(context) is not { } guest)
        {
            return null;
        }

        var answers = await Task.WhenAll(
            guest.Submit(static actor => new GuestHere(actor)),
            guest.Submit(static actor => new FindGroup(actor))
        );
        return
            answers is [{ Refusal: null }, { Group: { } own }] && own == (string?)context.Request.RouteValues["group"]
            ? new GuestInGroup(own, guest)
            : null;
    }
}
