namespace Modules.Supervision;

/// <summary>
/// Shows a form when its time has come. At its deadline, it sends the reports that ask nothing and opens the next period's form.
/// Each step is committed whole, so one that was cut off goes on where it stopped.
/// </summary>
[PartOf(OptionalPart.Records)]
internal sealed class FormClock(
    CommandRunner commands,
    HubDatabase database,
    FormService forms,
    ReportFiller book,
    DutyUpdater duties,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    private const int Some = 100;

    /// <summary>A form that comes again with questions is shown this long before its deadline.</summary>
    private static readonly TimeSpan ToAnswer = TimeSpan.FromDays(7);

    public JobInfo Info { get; } =
        new("periodic-reports", "下发和报送定期报表", "Issue and send periodic reports")
        {
            Patience = TimeSpan.FromHours(1),
        };

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Turn();

    public async Task Turn()
    {
        var now = clock.Now();
        var due = await book.Forms(
            $"f.passed_at is null and (f.due_at <= {now} or (f.told = 0 and f.shown_at <= {now}))"
        );
        await JobTurn.Each(due, async form =>
        {
            if (form.DueAt > now)
            {
                await commands.Run(
                    (await forms.NotifyBranches(form)).Must(
                        $"update report_form set told = 1 where id = {form.Id} and told = 0"
                    )
                );
            }
            else if (await SendAll(form, now) is null)
            {
                var passed = new Changes().Must(
                    $"update report_form set passed_at = {now} where id = {form.Id} and passed_at is null"
                );
                await commands.Run(form.Repeats ? passed.Then(await forms.Open(await Next(form), now)) : passed);
            }
        });
    }

    private async Task<Refusal?> SendAll(ReportForm form, DateTimeOffset now)
    {
        var branches = await database.Query<NodeRow>(
            $"""
            select n.id, n.parent, n.kind, n.name, n.path from report_form f join report r on r.form = f.id
                join node n on n.id = r.node
            where f.id = {form.Id} and r.sent_at is null and not {ReportFiller.Asks}
            """
        );
        if (branches.Count == 0)
        {
            return null;
        }

        // A deadline is often the end of a period too.
        await duties.Settle();
        var fill = await book.Filler(form, form.Path);
        foreach (var some in branches.Chunk(Some))
        {
            var (filed, changes) = (
                (await book.Filed(form, [.. some.Select(static it => it.Id)])).ToLookup(static it => it.Node),
                new Changes()
            );
            foreach (var branch in some)
            {
                changes.Then(ReportFiller.Send(form, branch.Id, await fill(branch, filed[branch.Id]), null, now));
            }

            if (await commands.Run(changes) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    /// <summary>The next deadline stands as far from the end of its period as this one does.</summary>
    private async Task<ReportForm> Next(ReportForm form)
    {
        var period = Period.Parse(form.Period)!.Value;
        var due = period.Next.Ends(calendar) + (form.DueAt - period.Ends(calendar));
        var asks = (await book.Questions(form)).Count > 0;
        return form with
        {
            Id = Ids.New("rf-"),
            Period = period.Next.Id,
            DueAt = due,
            ShownAt = due - (asks ? ToAnswer : FormService.Notice),
        };
    }
}
