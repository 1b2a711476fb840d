namespace Modules.Services;

/// <summary>Corrects what a project says. One with wrong steps is withdrawn and offered anew.</summary>
internal sealed record CorrectProject(
    string? RequestId,
    [Text(60)] string? Title,
    [Text(4_000, Lines = true)] string? About,
    [Text(4_000, Lines = true)] string? Sites,
    [Text(4_000, Lines = true)] string? Partners,
    int Places,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>Corrects a project, and takes back its end.</summary>
internal sealed class ProjectAmendments(
    CommandRunner commands,
    HubDatabase database,
    ProjectQueries projects,
    ProjectClock due,
    HubCalendar calendar
) : IFeature
{
    public Task<Refusal?> Correct(Actor actor, string id, CorrectProject request) =>
        commands.Run(actor.Member, request.RequestId, $"correct {id}", async now => await projects.Visible(actor, id)
                is not { } row
            || !Hosts.ActsFor(actor, row.Node)
                ? CommonRefusals.NotFound
            : row.State == ProjectState.Withdrawn ? ProjectRefusals.Changed
            : Edits.Merge(
                request,
                request with
                {
                    Title = row.Title,
                    About = row.About,
                    Sites = row.Sites,
                    Partners = row.Partners,
                    Places = row.Places,
                },
                out var edit
            )
                is { } clash
                ? clash
            : Texts.Required(() => edit.Title) is not { } title
            || Texts.Required(() => edit.About) is not { } about
            || Texts.Optional(() => edit.Sites) is not { } sites
            || Texts.Optional(() => edit.Partners) is not { } partners
                ? ActivityRefusals.Text
            : edit.Places is < 0 or > ActivityRules.MaxPlaces ? ProjectRefusals.Places
            : edit.Places < row.Taken ? ProjectRefusals.PlacesTaken
            : Replaced(
                (row.Title, title),
                (row.About, about),
                (row.Sites, sites),
                (row.Partners, partners),
                ($"{row.Places}", $"{edit.Places}")
            )
                is not [_, ..] was
                ? AmendmentRefusals.Same
            // Locks the project, so that the places are counted after everybody who is signing up.
            : new Changes()
                .Must($"update project set version = version + 1 where id = {id} and version = {row.Version}")
                .Must(
                    $"""
                    update project set title = {title}, about = {about}, sites = {sites}, partners = {partners},
                        places = {edit.Places}
                    where id = {id} and (select count(*) from project_place where project = {id}) <= {edit.Places}
                    """
                )
                .NotifyOpenPages(ActivityNotices.Project, id)
                .Audit(ProjectActions.Correct, row.Node, id)
                .Then(
                    new DecisionRecord(AmendmentKind.ProjectText, id, title)
                    {
                        Was = string.Join('\n', was).Trim(),
                        Node = row.Unit,
                    }.By(actor, request.Reason, now)
                ));

    /// <summary>One that was withdrawn is free to claim again. One that was reported done runs on with its unit.</summary>
    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen {id}", async now =>
        {
            if (
                await projects.Visible(actor, id) is not { } row
                || !(Hosts.Organises(actor, row.Path) || Hosts.ActsFor(actor, row.Unit))
            )
            {
                return CommonRefusals.NotFound;
            }

            Sql ended =
                $"select count(*) from node where id in ({row.Node}, {row.Unit ?? ""}) and dissolved_at is not null";
            var note = new DecisionRecord(AmendmentKind.ProjectReopened, id, row.Title) { Node = row.Node };
            return row.State is not (ProjectState.Done or ProjectState.Withdrawn) ? AmendmentRefusals.Nothing
                : !row.MayReopen(actor) ? ProjectRefusals.UnitOnly
                : await database.First<long>(ended) > 0 ? ProjectRefusals.NodeEnded
                : note.By(actor, request.Reason, now)
                    .Audit(ProjectActions.Reopen, row.Unit ?? row.Node, id)
                    .Then(
                        row.State == ProjectState.Done
                            ? await RunOn(row, now)
                            : row.Becomes(
                                ProjectState.Free,
                                ProjectEntryKind.Freed,
                                PlainText.Clean(request.Reason, lines: true),
                                now
                            )
                    );

            async Task<Changes> RunOn(ProjectRow done, DateTimeOffset at)
            {
                Sql open = $"select count(*) from project where unit = {done.Unit} and state in {ProjectRow.Held}";
                return await database.First<long>(open) >= ProjectService.MaxOpen
                    ? ProjectRefusals.ProjectsOpen
                    : new Changes()
                        .Must($"update node set name = name where id = {done.Unit} and dissolved_at is null")
                        .Then(
                            await due.RunOn(
                                done,
                                ProjectEntryKind.Progress,
                                PlainText.Clean(request.Reason, lines: true),
                                calendar.DateOf(at),
                                at
                            )
                        )
                        .Must(
                            $"update project set version = version where id = {id} and ({open}) <= {ProjectService.MaxOpen}"
                        );
            }
        });

    private static string[] Replaced(params (string Was, string Now)[] fields) =>
        [.. fields.Where(static it => it.Was != it.Now).Select(static it => it.Was)];
}
