using Grains.VirtualBranches;

namespace Grains.Gatherings;

/// <summary>
/// Whom a gathering's roster takes in, and who keeps order in it: one rule for the news, the door and the room, and the
/// same by which storage freezes the roster. Home members of the node (with <see cref="GatheringCharter.Subtree"/> of all
/// below), and those who belong there by a card, a virtual branch, a life group or a seat.
/// </summary>
public static class RosterScope
{
    /// <summary>True: expected (应到). False: may come and speak. Null: the gathering is not for this person.</summary>
    /// <remarks>An actor doesn't know the sector line. For kinds that span units, ask <see cref="GatheringQueries.Invited"/>.</remarks>
    public static bool? Covers(GatheringCharter charter, Actor actor)
    {
        if (charter.InvitesByList())
        {
            return null;
        }

        if (charter.Type.IsCommittee())
        {
            return actor.Offices.Any(o => o.Node == charter.Node && Rights.CommitteeRoles.Contains(o.Role))
                ? true
                : null;
        }

        var home = charter.Subtree
            ? actor.Path.StartsWith(charter.NodePath, StringComparison.Ordinal)
            : actor.Node == charter.Node;
        var beside = actor.Memberships.Where(m =>
            m.Node == charter.Node || (charter.Subtree && m.Path.StartsWith(charter.NodePath, StringComparison.Ordinal))
        );
        var welcome = IsSentIn(charter, actor);
        foreach (var membership in beside)
        {
            welcome |=
                membership.Kind == MembershipKind.Life
                || (membership.Kind == MembershipKind.Seat && charter.Type.TakesGuests());
            home |= membership.Kind != MembershipKind.Seat;
        }

        var invited = charter.Activists && Rights.IsInDevelopment(actor.Category);
        return home && Rights.IsPartyMember(actor.Category) ? true
            : welcome || (home && invited) ? false
            : null;
    }

    /// <summary>
    /// Whether a line of the frozen roster rested on an office or a membership that has ended since. Somebody who is
    /// transferred during a meeting of their branch is still expected there, and stays.
    /// </summary>
    public static bool HasLapsed(GatheringCharter charter, Actor actor, bool expected)
    {
        if (charter.Type == GatheringType.Secretaries)
        {
            return expected && !actor.Offices.Any(static o => o.Role is Role.Secretary or Role.Deputy);
        }

        var mayLapse = charter.Type.IsCommittee() || OutsideTree.IsOutside(charter.NodePath) || !expected;
        return mayLapse && !charter.InvitesByList() && !Guests.IsGuest(actor.Member) && Covers(charter, actor) is null;
    }

    private static bool IsSentIn(GatheringCharter charter, Actor actor) =>
        actor.Offices.Any(o => o.Node == charter.Node && Rights.CommitteeRoles.Contains(o.Role))
        && !RoomId.IsChat(charter.Id)
        && !OutsideTree.IsOutside(charter.NodePath)
        && !actor.Path.StartsWith(charter.NodePath, StringComparison.Ordinal);

    /// <summary>
    /// Keeps order: an officer of the node or above; in a chat of that very node alone; in a virtual branch or life group also the member who summoned, as
    /// long as the member belongs to it. The 运营官 and the 党务干事 do so only in the gatherings that they called.
    /// </summary>
    public static bool IsOfficer(GatheringCharter charter, Actor actor) =>
        RoomId.IsChat(charter.Id)
            ? KeepsAttendance(charter, actor)
            : CheckOwner(charter, actor) is null && IsOfficer(charter.Type, charter.NodePath, charter.Summoner, actor);

    /// <summary>A reset account has no part in a 生活会, whatever its owner's post is.</summary>
    public static Refusal? CheckOwner(GatheringCharter charter, Actor actor) =>
        charter.Type.IsLife() ? actor.CheckOwner() : null;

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

    public static Refusal? AuthorizeCall(GatheringCharter charter, Actor actor) =>
        charter.Type switch
        {
            var type when type.Votes() => Rights.Chairs(actor, charter.NodePath) || Prepares(charter, actor)
                ? null
                : AgendaRefusals.ChairNamed,
            var type when type.SpansUnits() && Rights.LeadsCentreOf(actor, charter.NodePath) => null,
            var type when type.IsLife() => Rights.AuthorizeOfficer(actor, charter.NodePath),
            _ => Rights.AuthorizeSummon(actor, charter.NodePath),
        };

    /// <summary>The organisation's own 党务干事 prepares its meetings, except a 生活会.</summary>
    public static bool Prepares(GatheringCharter charter, Actor actor) =>
        !charter.Type.IsLife() && actor.Offices.Any(o => o.Role == Role.Clerk && o.Path == charter.NodePath);

    public static bool MayChair(GatheringCharter charter, Actor actor) =>
        charter.Type.Votes() ? Rights.Chairs(actor, charter.NodePath) : IsOfficer(charter, actor);

    /// <summary>Whether somebody reads and writes the gists before the minutes are signed.</summary>
    public static bool Records(GatheringCharter charter, Proceedings proceedings, Actor actor) =>
        (actor.Member == proceedings.Recorder?.Member && CheckOwner(charter, actor) is null)
        || IsOfficer(charter, actor)
        || (Prepares(charter, actor) && !charter.Type.IsCommittee());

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
    public static Refusal? AuthorizeRoster(GatheringCharter charter, Actor actor) =>
        RoomId.IsChat(charter.Id) ? Rulebook.NotFound
        : !IsOfficer(charter, actor) ? RightRefusals.OfficerOnly
        : OutsideTree.IsOutside(charter.NodePath) && Rights.AuthorizeOfficer(actor, charter.NodePath) is not null
            ? VirtualRefusals.LeaderOnly
        : null;

    /// <summary>
    /// Whether the actor answers for its attendance: an officer of the very node that meets, or who summoned it; not
    /// who is above.
    /// </summary>
    public static bool KeepsAttendance(GatheringCharter charter, Actor actor) =>
        (charter.Summoner == actor.Member && !OutsideTree.IsOutside(charter.NodePath))
        || (charter.Type.Votes() && Rights.Chairs(actor, charter.NodePath))
        || actor.Offices.Any(o => o.Path == charter.NodePath && Rights.ModeratorRoles.Contains(o.Role));

    /// <summary>People in one meeting see each other as members of one branch do, wherever they are registered.</summary>
    public static ListReader ReaderOf(GatheringCharter charter, Actor actor) =>
        new(actor, charter.NodePath) { IsOneRoster = true, KeepsList = KeepsAttendance(charter, actor) };

    /// <summary>
    /// The reasons for 请假 are for officers only, so a 运营官 does not read them even in a gathering of their own.
    /// </summary>
    public static bool ReadsReasons(GatheringCharter charter, Actor actor) =>
        !actor.IsPaused && KeepsAttendance(charter, actor) && Rights.IsOfficerOf(actor, charter.NodePath);
}
