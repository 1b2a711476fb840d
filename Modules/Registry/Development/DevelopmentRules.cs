using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>What a step asks and where it leads (rules §9): pure.</summary>
internal static class DevelopmentRules
{
    public const int MinExtensionMonths = 6;

    /// <summary>No branch and no committee has fewer voters.</summary>
    private const int SmallestBody = 3;
    private const int MaxExtensionMonths = 12;

    /// <summary>
    /// The file to decide on: what is on record, unless the member's category was changed beside it (by a roster, by
    /// discipline).
    /// </summary>
    public static DevelopmentFile Present(DevelopmentFile? file, string member, Category category) =>
        file is null ? new DevelopmentFile(member, 0, category, null, null, false, null)
        : file.Stage == category ? file
        : file with { Stage = category, Since = null, Due = null, Extended = false };

    /// <summary>The file after the step, its version one higher; or the rule that refuses.</summary>
    public static (Refusal? Refusal, DevelopmentFile File) Decide(
        DevelopmentFile file,
        TakeStep step,
        DateOnly today,
        bool ageFromMeeting = false
    )
    {
        var day = step.Day;
        var refusal =
            Texts.Required(() => step.Evidence) is null && step.Step != DevelopmentStep.SteppedBack
                ? DevelopmentRefusals.Evidence
            : Texts.Optional(() => step.Reason) is null ? DevelopmentRefusals.Reason
            : day > today || day < file.Since ? DevelopmentRefusals.Day
            : ValidateOrder(file, step) ?? ValidateTime(file, step);
        return refusal is null
            ? (null, Next(file, step, ageFromMeeting) with { Version = file.Version + 1 })
            : (refusal, file);
    }

    /// <summary>
    /// Null: the branch itself may take the step. Who is a member and votes is approved above it, and so is what is said to
    /// have been before the hub knew the person: nobody else could tell whether it was.
    /// </summary>
    public static Refusal? ValidateBranch(DevelopmentFile file, TakeStep step, DateOnly known) =>
        step.Step == DevelopmentStep.Admitted || Rights.IsPartyMember(file.Stage) ? DevelopmentRefusals.Above
        : step.Day < known ? DevelopmentRefusals.Early
        : null;

    /// <summary>Whether the step needs the branch's vote and the committee's approval.</summary>
    public static bool NeedsVote(DevelopmentFile file, DevelopmentStep step) =>
        step == DevelopmentStep.Admitted || (file.Stage == Category.Probationary && step != DevelopmentStep.Recorded);

    /// <summary>A typed date must not shorten the probation that the member's file shows.</summary>
    public static Refusal? ValidateJoined(DevelopmentFile file, TakeStep step, DateOnly? joined) =>
        (
            step.Step == DevelopmentStep.Admitted
            || (step.Step == DevelopmentStep.Recorded && file.Stage == Category.Probationary)
        )
        && step.Day < joined
            ? DevelopmentRefusals.Joined
            : null;

    /// <summary>
    /// History from paper ended before the hub knew the person, and meets the same gates and time limit as votes held
    /// here.
    /// </summary>
    public static Refusal? ValidateHistory(TakeStep step, DateOnly known)
    {
        if (step.Paper is not { Branch: { } branch, Committee: { } committee, ApprovedOn: var approved })
        {
            return DevelopmentRefusals.AdmissionByVote;
        }

        if (step.Day >= known || approved >= known)
        {
            return DevelopmentRefusals.AdmissionNotHistory;
        }

        var inTime = approved >= step.Day && approved <= step.Day.AddMonths(Admissions.MaxMonthsToApprove);
        // With written opinions, a branch can have more ayes than voters present.
        return !(
                inTime
                && Passes(branch, VoteRule.Admission, branch.Base)
                && Passes(committee, VoteRule.Personnel, committee.Present)
            )
                ? DevelopmentRefusals.AdmissionHistory
            : approved > step.Day.AddMonths(Admissions.MonthsToApprove) && step.Reason.Length == 0
                ? DevelopmentRefusals.AdmissionLate
            : null;

        static bool Passes(PastVote vote, VoteRule rule, int mostAyes) =>
            vote.Base is >= SmallestBody and <= VoteThresholds.MaxVoters
            && vote.Present >= VoteThresholds.Quorum(rule, vote.Base)
            && vote.Present <= vote.Base
            && vote.Ayes >= VoteThresholds.Majority(vote.Base)
            && vote.Ayes <= mostAyes;
    }

    /// <summary>
    /// The day from which the next step may be taken, for a stage that begins on this day; null: no time has to pass.
    /// </summary>
    public static DateOnly? DueOf(Category stage, DateOnly since) =>
        stage switch
        {
            Category.Activist => since.AddYears(1),
            Category.Probationary => since.AddYears(1),
            _ => null,
        };

    private static Refusal? ValidateOrder(DevelopmentFile file, TakeStep step) =>
        step.Step switch
        {
            DevelopmentStep.Recorded => !Rights.IsInDevelopment(file.Stage) && file.Stage != Category.Probationary
                ? DevelopmentRefusals.Order
            : file.Since is not null ? DevelopmentRefusals.Dated
            : null,
            DevelopmentStep.Applied => file.Stage is Category.Guest or Category.SeatHolder
                ? null
                : DevelopmentRefusals.Order,
            DevelopmentStep.Activist => file.Stage == Category.Applicant ? null : DevelopmentRefusals.Order,
            DevelopmentStep.Candidate => file.Stage == Category.Activist ? Dated(file) : DevelopmentRefusals.Order,
            DevelopmentStep.Admitted => file.Stage == Category.Candidate ? null : DevelopmentRefusals.Order,
            DevelopmentStep.Extended => file.Stage != Category.Probationary ? DevelopmentRefusals.Order
            : file.Extended || step.Months is < MinExtensionMonths or > MaxExtensionMonths
                ? DevelopmentRefusals.Extension
            : Dated(file) ?? NeedsReason(step),
            DevelopmentStep.Converted => file.Stage == Category.Probationary ? Dated(file) : DevelopmentRefusals.Order,
            DevelopmentStep.SteppedBack => file.Stage is Category.Candidate or Category.Activist
                ? NeedsReason(step)
                : DevelopmentRefusals.Order,
            DevelopmentStep.Ended => Rights.IsInDevelopment(file.Stage) || file.Stage == Category.Probationary
                ? NeedsReason(step)
                : DevelopmentRefusals.Order,
            _ => CommonRefusals.Invalid,
        };

    private static Refusal? ValidateTime(DevelopmentFile file, TakeStep step) =>
        step.Step switch
        {
            DevelopmentStep.Candidate when step.Day < file.Due => DevelopmentRefusals.Training,
            DevelopmentStep.Converted when step.Day < file.Due => DevelopmentRefusals.Probation,
            _ => null,
        };

    private static Refusal? Dated(DevelopmentFile file) => file.Since is null ? DevelopmentRefusals.Undated : null;

    private static Refusal? NeedsReason(TakeStep step) => step.Reason.Length == 0 ? DevelopmentRefusals.Reason : null;

    private static DevelopmentFile Next(DevelopmentFile file, TakeStep step, bool ageFromMeeting) =>
        step.Step switch
        {
            DevelopmentStep.Recorded => Begin(file, file.Stage, step.Day),
            DevelopmentStep.Applied => Begin(file, Category.Applicant, step.Day),
            DevelopmentStep.Activist => Begin(file, Category.Activist, step.Day),
            DevelopmentStep.Candidate => Begin(file, Category.Candidate, step.Day),
            DevelopmentStep.Admitted => Begin(file, Category.Probationary, step.Day),
            DevelopmentStep.Extended => file with { Extended = true, Due = file.Due!.Value.AddMonths(step.Months) },
            DevelopmentStep.Converted => Begin(file, Category.Full, step.Day) with
            {
                FullSince = ageFromMeeting ? step.Day : file.Due,
            },
            DevelopmentStep.SteppedBack => Begin(
                file,
                file.Stage == Category.Candidate ? Category.Activist : Category.Applicant,
                step.Day
            ),
            _ => Begin(file, Category.Guest, step.Day),
        };

    private static DevelopmentFile Begin(DevelopmentFile file, Category stage, DateOnly day) =>
        file with
        {
            Stage = stage,
            Since = day,
            Due = DueOf(stage, day),
            Extended = false,
        };
}
