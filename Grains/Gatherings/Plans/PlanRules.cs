namespace Grains.Gatherings;

/// <summary>How often a series meets.</summary>
public enum Recurrence
{
    Weekly,
    Monthly,
}

/// <summary>
/// Limits and pure rules for meetings that are planned in advance: who may lead, arrange and sign them, and when a
/// recurring series meets.
/// </summary>
public static class PlanRules
{
    public const int MaxOccurrences = 26;
    public const int MaxPapers = 20;
    public const int MaxPaperVersions = 50;
    public const long MaxPaperBytes = 20 * 1024 * 1024;
    public const int MaxOpenProposals = 5;

    /// <summary>The live event that makes a meeting's page reload.</summary>
    public const string Changed = "plan";

    /// <summary>A planned meeting ends as "not held" if no chair has come this long after the opening.</summary>
    public static readonly TimeSpan WaitForChair = TimeSpan.FromMinutes(30);

    /// <summary>Whether the meeting was cancelled or not held. It then has no roster, so nobody is absent.</summary>
    public static bool IsCalledOff(this GatheringState state) =>
        state is GatheringState.Cancelled or GatheringState.NotHeld;

    public static bool WasPlanned(this GatheringInfo info) => info.OpensAt > info.SummonedAt;

    /// <summary>
    /// Whether the opening is still in the future. The state alone cannot tell, because it changes only at the next
    /// tick.
    /// </summary>
    public static bool IsAhead(this GatheringInfo info, GatheringTerms terms, DateTimeOffset now) =>
        terms.State == GatheringState.Planned && now < info.OpensAt;

    /// <summary>Whether it is too late to reply (accept, or excuse oneself): the planned meeting has opened.</summary>
    public static bool RepliesClosed(this GatheringInfo info, GatheringTerms terms) =>
        terms.State == GatheringState.Open && info.WasPlanned();

    /// <summary>
    /// Whether the actor may lead (start, arrange, reopen) the meeting. That takes its summoner or one of the
    /// organisation's own officers (KeepsAttendance); those of higher organisations only observe. A meeting that votes
    /// needs somebody who may chair it, or the organisation's own officer for personnel files.
    /// </summary>
    public static bool MayLead(GatheringInfo info, Actor actor) =>
        RosterScope.IsOfficer(info, actor)
        && (info.Summoner == actor.Member || RosterScope.KeepsAttendance(info, actor))
        && (!info.Type.HoldsVotes() || RosterScope.MayChair(info, actor) || IsOwnPersonnelOfficer(info, actor));

    private static bool IsOwnPersonnelOfficer(GatheringInfo info, Actor actor)
    {
        var withOwnPostsOnly = actor with { Offices = [.. actor.Offices.Where(o => o.Path == info.NodePath)] };
        return Rights.AuthorizePersonnel(withOwnPostsOnly, info.NodePath) is null;
    }

    /// <summary>Whether the actor may change the meeting's time, agenda and papers.</summary>
    public static bool MayArrange(GatheringInfo info, Actor actor) =>
        MayLead(info, actor) || RosterScope.IsPreparingClerk(info, actor);

    /// <summary>A Party clerk (党务干事) never signs the minutes, not even of a gathering that they summoned.</summary>
    public static bool MaySign(GatheringInfo info, Actor actor) => MayLead(info, Rights.WithoutClerk(actor));

    /// <summary>Counts from the first date, so a series on the 31st returns to the 31st after a short month.</summary>
    public static DateTimeOffset Occurrence(DateTimeOffset first, Recurrence every, int nth, HubCalendar calendar) =>
        every == Recurrence.Weekly
            ? first.AddDays(7 * nth)
            : first.ToOffset(calendar.Offset).AddMonths(nth).ToUniversalTime();
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class PlanActions
{
    public const string AddPaper = "room.add-paper";
    public const string Cancel = "room.cancel";
    public const string DecideProposal = "room.decide-proposal";
    public const string NotHeld = "room.not-held";
    public const string RemovePaper = "room.remove-paper";
    public const string Repeat = "room.repeat";
    public const string Start = "room.start";
}
