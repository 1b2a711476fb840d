namespace Modules.Registry;

/// <summary>
/// The last step on somebody's way to membership can be withdrawn by whoever could have entered it, and then the one before.
/// A wrong date is put right by entering the step again. What was voted on here stays.
/// </summary>
internal sealed class StepWithdrawals(
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWithdrawable
{
    public async Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member)
    {
        if (
            Rights.AuthorizePersonnel(officer, member.Path) is not null
            || await Steps(member.Member) is not [.., var last] steps
        )
        {
            return [];
        }

        var file = await development.File(member.Member, member.Category);
        var before = Before(file, steps);
        return last.Evidence != Setbacks.Evidence && await CouldEnter(officer, member, before, last)
            ?
            [
                new Withdrawal(RemedyKind.Step, $"{last.Version}", last.At, $"{last.Step}", now =>
                    Undo(officer, member, before, last, now)
                )
                {
                    Was = $"{last.Step} {last.Day:O}",
                },
            ]
            : [];
    }

    /// <summary>The file as it was before the last of these steps, with the next version.</summary>
    private static DevelopmentFile Before(DevelopmentFile file, IReadOnlyList<StepRow> steps)
    {
        var (last, earlier) = (steps[^1], steps.SkipLast(1).ToList());
        var stage = last.FromCategory ?? file.Stage;
        var begun = earlier.FindLast(static it => it.Step != DevelopmentStep.Extended);
        // The roster may have changed the category between two steps.
        var since = last.Step != DevelopmentStep.Recorded && (begun?.ToCategory ?? stage) == stage ? begun?.Day : null;
        var months = earlier is [.., { Step: DevelopmentStep.Extended } extension] ? extension.Months : 0;
        return file with
        {
            Version = file.Version + 1,
            Stage = stage,
            Since = since,
            Due = since is { } day ? DevelopmentRules.DueOf(stage, day)?.AddMonths(months) : null,
            Extended = months > 0,
            FullSince = last.Step == DevelopmentStep.Converted ? null : file.FullSince,
        };
    }

    private static bool ChangesDates(DevelopmentFile before, StepRow step) =>
        step.Step == DevelopmentStep.Admitted || before.Stage == Category.Probationary;

    /// <summary>The resolution on paper that came with the step.</summary>
    private static Sql Paper(string member, StepRow step) =>
        $"admission where member = {member} and gathering = '' and step = {step.Step} and at = {step.At}";

    private Task<IReadOnlyList<StepRow>> Steps(string member) =>
        database.Query<StepRow>(
            $"""
            select s.version, s.step, s.day, s.evidence, s.months, s.at, c.from_category, c.to_category, c.from_relation
            from development_step s left join organisation_change c on c.subject = s.member and c.cause = 'development'
                and c.source = s.member || '/' || cast(s.version as text)
            where s.member = {member} order by s.version
            """
        );

    private async Task<bool> CouldEnter(Actor officer, Actor member, DevelopmentFile before, StepRow step)
    {
        var node = (await organisation.Node(member.Node, default))!;
        if (DataRights.AuthorizeStanding(officer, node.Kind, node.Path) is not null)
        {
            var known = await database.First<DateTimeOffset>(
                $"select created_at from member where id = {member.Member}"
            );
            return DevelopmentRules.ValidateBranch(
                before,
                new TakeStep(null, step.Step, step.Day),
                calendar.DateOf(known)
            )
                is null;
        }

        return !DevelopmentRules.NeedsVote(before, step.Step)
            || (
                await database.First<long>(
                    $"""
                    select (select count(*) from {Paper(member.Member, step)}) + count(*) from admission
                    where member = {member.Member} and decided_at = {step.At} and reference is not null
                    """
                ) > 0
                && await admissions.SpeaksForApprover(officer, member.Path, calendar.DateOf(clock.Now()))
            );
    }

    private async Task<Refusal?> Obstacle(Actor member, DevelopmentFile before, StepRow step)
    {
        var stage = await database.First<string>($"select stage from development where member = {member.Member}");
        var votes = await database.First<long>(
            $"select count(*) from vote where subject = {member.Member} and state <> 'Void' and opened_at >= {step.At}"
        );
        return stage != $"{member.Category}" ? DevelopmentRefusals.ChangedSince
            : votes > 0 ? DevelopmentRefusals.VotedSince
            : before.Stage != member.Category && Rights.IsPartyMember(member.Category) && member.Offices.Length > 0
                ? DevelopmentRefusals.HoldsPost
            : null;
    }

    private async Task<Changes> Undo(
        Actor officer,
        Actor member,
        DevelopmentFile before,
        StepRow step,
        DateTimeOffset now
    )
    {
        var (id, standing) = (member.Member, (await organisation.Standing(member.Member, default))!);
        if (await Obstacle(member, before, step) is { } refusal)
        {
            return refusal;
        }

        // A row needs a date, and counts only for the stage that it names. So an undated file names one that is on nobody's way.
        var row = before.Since is null ? before with { Stage = Category.Instructor, Since = step.Day } : before;
        var changes = DevelopmentService
            .Notify(member)
            .TouchDuties(member.Node, step.Day.Year)
            .Then(
                ChangesDates(before, step)
                    ? new Changes().May(DevelopmentTaken.DatesBefore(id, step.Version))
                    : new Changes()
            )
            .Must($"delete from development_step where member = {id} and version = {step.Version}")
            .May(OutsideApprovals.MarkWithdrawn($"member = {id} and decided_at = {step.At}"))
            .May(OutsideApprovals.Reopen($"member = {id} and decided_at = {step.At}", before.Version))
            .May($"delete from {Paper(id, step)}")
            .Must(
                $"""
                update development set version = {row.Version}, stage = {row.Stage}, since = {row.Since},
                    due = {row.Due}, extended = {row.Extended}, full_since = {row.FullSince}
                where member = {id} and version = {row.Version - 1}
                """
            );
        // Only admission changes the relation too.
        var relation =
            step.Step == DevelopmentStep.Admitted ? step.FromRelation ?? standing.Relation : standing.Relation;
        return before.Stage == standing.Category
            ? changes
            : changes
                .May(AdmissionReviews.Clear(id, step.Step))
                .Write(
                    new StandingChange(
                        id,
                        standing.Version,
                        standing.Node,
                        before.Stage,
                        relation,
                        now,
                        "development",
                        $"{id}/{before.Version}",
                        officer.Member
                    )
                );
    }

    /// <summary>A step with the change of standing that it made, if it made one.</summary>
    [method: ExplicitConstructor]
    private sealed record StepRow(
        long Version,
        DevelopmentStep Step,
        DateOnly Day,
        string Evidence,
        int Months,
        DateTimeOffset At,
        Category? FromCategory,
        Category? ToCategory,
        Relation? FromRelation
    );
}
