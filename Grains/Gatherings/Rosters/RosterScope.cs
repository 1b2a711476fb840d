using Grains.VirtualBranches;

namespace Grains.Gatherings;

/// <summary>
/// Whom a gathering's roster takes in, and who keeps order in it: one rule for the news, the door and the room, and the
/// same by which storage freezes the roster. Home members of the node (with <see cref="GatheringInfo.Subtree"/> of all
/// below), and those who belong there by a card, a virtual branch, a life group or a seat.
/// </summary>
public static class RosterScope
{
    /// <summary>True: expected (应到). False: may come and speak. Null: the gathering is not for this person.</summary>
    /// <remarks>An actor doesn't know the sector line. For kinds that span units, ask <see cref="GatheringQueries.Invited"/>.</remarks>
    public static bool? Covers(GatheringInfo info, Actor actor)
    {
        if (info.InvitesByList())
        {
            return null;
        }

        if (info.Type.IsCommittee())
        {
            return actor.Offices.Any(o => o.Node == info.Node && Rights.CommitteeRoles.Contains(o.Role)) ? true : null;
        }

        var home = info.Subtree
            ? actor.Path.StartsWith(info.NodePath, StringComparison.Ordinal)
            : actor.Node == info.Node;
        var beside = actor.Memberships.Where(m =>
            m.Node == info.Node || (info.Subtree && m.Path.StartsWith(info.NodePath, StringComparison.Ordinal))
        );
        var welcome = IsSentIn(info, actor);
        foreach (var membership in beside)
        {
            welcome |=
                membership.Kind == MembershipKind.Life
                || (membership.Kind == MembershipKind.Seat && info.Type.TakesGuests());
            home |= membership.Kind != MembershipKind.Seat;
        }

        var invited = info.Activists && Rights.IsInDevelopment(actor.Category);
        return home && Rights.IsPartyMember(actor.Category) ? true
            : welcome || (home && invited) ? false
            : null;
    }

    /// <summary>
    /// Whether a line of the frozen roster rested on an office or a membership that has ended since. Somebody who is
    /// transferred during a meeting of their branch is still expected there, and stays.
    /// </summary>
    public static bool HasLapsed(GatheringInfo info, Actor actor, bool expected)
    {
        if (info.Type == GatheringType.Secretaries)
        {
            return expected && !actor.Offices.Any(static o => o.Role is Role.Secretary or Role.Deputy);
        }

        var mayLapse = info.Type.IsCommittee() || OutsideTree.IsOutside(info.NodePath) || !expected;
        return mayLapse && !info.InvitesByList() && !Guests.IsGuest(actor.Member) && Covers(info, actor) is null;
    }

    private static bool IsSentIn(GatheringInfo info, Actor actor) =>
        actor.Offices.Any(o => o.Node == info.Node && Rights.CommitteeRoles.Contains(o.Role))
        && !RoomId.IsChat(info.Id)
        && !OutsideTree.IsOutside(info.NodePath)
        && !actor.Path.StartsWith(info.NodePath, StringComparison.Ordinal);

    /// <summary>
    /// Keeps order: an officer of the node or above; in a chat of that very node alone; in a virtual branch or life group also the member who summoned, as
    /// long as the member belongs to it. The 运营官 and the 党务干事 do so only in the gatherings that they called.
    /// </summary>
    public static bool IsOfficer(GatheringInfo info, Actor actor) =>
        RoomId.IsChat(info.Id)
            ? KeepsAttendance(info, actor)
            : CheckOwner(info, actor) is null && IsOfficer(info.Type, info.NodePath, info.Summoner, actor);

    /// <summary>A reset account has no part in a 生活会, whatever its owner's post is.</summary>
    public static Refusal? CheckOwner(GatheringInfo info, Actor actor) =>
        info.Type.IsLife() ? actor.CheckOwner() : null;

    public static bool IsOfficer(GatheringType type, string path, string summoner, Actor actor)
    {
        var called = summoner == actor.Member;
        // A post of work, such as a group's leader, doesn't open a committee's door.
        var holder =
            type.IsCommittee() && !called
                ? actor with
                {
                    Offices = [.. actor.Offices.Where(static o => Rights.CommitteeRoles.Contains(o.Role))],
                }
                : actor;
        return Rights.AuthorizeOfficer(holder, path) is null
            || (called && !type.Votes() && !type.IsLife() && Rights.Convenes(actor, path))
            || (type.Votes() && Rights.Chairs(actor, path))
            || (called && type.SpansUnits() && Rights.LeadsCentreOf(actor, path))
            || (called && OutsideTree.IsOutside(path) && Rights.Belongs(actor, path));
    }

    public static Refusal? AuthorizeCall(GatheringInfo info, Actor actor) =>
        info.Type switch
        {
            var type when type.Votes() => Rights.Chairs(actor, info.NodePath) || Prepares(info, actor)
                ? null
                : AgendaRefusals.ChairNamed,
            var type when type.SpansUnits() && Rights.LeadsCentreOf(actor, info.NodePath) => null,
            var type when type.IsLife() => Rights.AuthorizeOfficer(actor, info.NodePath),
            _ => Rights.AuthorizeSummon(actor, info.NodePath),
        };

    /// <summary>The organisation's own 党务干事 prepares its meetings, except a 生活会.</summary>
    public static bool Prepares(GatheringInfo info, Actor actor) =>
        !info.Type.IsLife() && actor.Offices.Any(o => o.Role == Role.Clerk && o.Path == info.NodePath);

    public static bool MayChair(GatheringInfo info, Actor actor) =>
        info.Type.Votes() ? Rights.Chairs(actor, info.NodePath) : IsOfficer(info, actor);

    /// <summary>Whether somebody reads and writes the gists before the minutes are signed.</summary>
    public static bool Records(GatheringInfo info, Proceedings proceedings, Actor actor) =>
        (actor.Member == proceedings.Recorder?.Member && CheckOwner(info, actor) is null)
        || IsOfficer(info, actor)
        || (Prepares(info, actor) && !info.Type.IsCommittee());

    /// <summary>
    /// Whether somebody may look in whom its roster does not name: who keeps order there, and who was assigned to it as
    /// instructor.
    /// </summary>
    public static bool IsOpenTo(GatheringType type, string path, string summoner, Actor actor) =>
        IsOfficer(type, path, summoner, actor) || Rights.Instructs(actor, path);

    /// <summary>
    /// Whether the roster may be read: by officers. A member who summoned in a virtual branch or life group keeps order, but
    /// who belongs there is for its leader alone.
    /// </summary>
    public static Refusal? AuthorizeRoster(GatheringInfo info, Actor actor) =>
        RoomId.IsChat(info.Id) ? CommonRefusals.NotFound
        : !IsOfficer(info, actor) ? RightRefusals.OfficerOnly
        : OutsideTree.IsOutside(info.NodePath) && Rights.AuthorizeOfficer(actor, info.NodePath) is not null
            ? VirtualRefusals.LeaderOnly
        : null;

    /// <summary>
    /// Whether the actor answers for its attendance: an officer of the very node that meets, or who summoned it; not
    /// who is above.
    /// </summary>
    public static bool KeepsAttendance(GatheringInfo info, Actor actor) =>
        (info.Summoner == actor.Member && !OutsideTree.IsOutside(info.NodePath))
        || (info.Type.Votes() && Rights.Chairs(actor, info.NodePath))
        || actor.Offices.Any(o => o.Path == info.NodePath && Rights.ModeratorRoles.Contains(o.Role));

    /// <summary>People in one meeting see each other as members of one branch do, wherever they are registered.</summary>
    public static ListReader ReaderOf(GatheringInfo info, Actor actor) =>
        new(actor, info.NodePath) { IsOneRoster = true, KeepsList = KeepsAttendance(info, actor) };

    /// <summary>
    /// The reasons for 请假 are for officers only, so a 运营官 does not read them even in a gathering of their own.
    /// </summary>
    public static bool ReadsReasons(GatheringInfo info, Actor actor) =>
        !actor.IsPaused && KeepsAttendance(info, actor) && Rights.IsOfficerOf(actor, info.NodePath);
}
