namespace Grains.Gatherings;

/// <summary>How often a series meets.</summary>
public enum Recurrence
{
    Weekly,
    Monthly,
}

/// <summary>Limits and pure rules of planned meetings.</summary>
public static class PlanRules
{
    public const int MaxOccurrences = 26;
    public const int MaxPapers = 20;
    public const int MaxPaperVersions = 50;
    public const long MaxPaperBytes = 20 * 1024 * 1024;
    public const int MaxOpenProposals = 5;

    /// <summary>The live event that makes a meeting's page reload.</summary>
    public const string Changed = "plan";

    public static readonly TimeSpan WaitForChair = TimeSpan.FromMinutes(30);

    /// <summary>Cancelled, or 未召开. Such a meeting has no roster, so nobody is absent.</summary>
    public static bool IsCalledOff(this GatheringState state) =>
        state is GatheringState.Cancelled or GatheringState.NotHeld;

    public static bool WasPlanned(this GatheringInfo info) => info.OpensAt > info.SummonedAt;

    /// <summary>
    /// Its time has not come. The state alone does not say so, because it changes only at the next tick.
    /// </summary>
    public static bool IsAhead(this GatheringInfo info, GatheringTerms terms, DateTimeOffset now) =>
        terms.State == GatheringState.Planned && now < info.OpensAt;

    /// <summary>Members had until the opening of a planned meeting to enter 请假.</summary>
    public static bool RepliesClosed(this GatheringInfo info, GatheringTerms terms) =>
        terms.State == GatheringState.Open && info.WasPlanned();

    /// <summary>
    /// Officers from above only sit in, unless they called the gathering. A meeting that votes takes its chair, or its own officer who
    /// keeps the files.
    /// </summary>
    public static bool MayLead(GatheringInfo info, Actor actor) =>
        RosterScope.IsOfficer(info, actor)
        && (info.Summoner == actor.Member || RosterScope.KeepsAttendance(info, actor))
        && (
            !info.Type.Votes()
            || RosterScope.MayChair(info, actor)
            || Rights.AuthorizePersonnel(
                actor with
                {
                    Offices = [.. actor.Offices.Where(o => o.Path == info.NodePath)],
                },
                info.NodePath
            )
                is null
        );

    /// <summary>Its time, agenda and papers.</summary>
    public static bool MayArrange(GatheringInfo info, Actor actor) =>
        MayLead(info, actor) || RosterScope.Prepares(info, actor);

    /// <summary>A 党务干事 never signs, not even for a gathering that they called.</summary>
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
