namespace Modules.Services;

internal sealed record OfferProject(string? RequestId, string? Node, ProjectPlan? Plan);

/// <param name="Pictures">Ids of the caller's uploads for this project.</param>
/// <param name="Step">It reports the next step ahead of its date.</param>
/// <param name="Done">It is the last report.</param>
internal sealed record ReportProgress(
    string? RequestId,
    [Text(4_000, Lines = true)] string? Text,
    string[]? Pictures,
    bool Step = false,
    bool Done = false
);

/// <param name="Free">Else the unit keeps it.</param>
internal sealed record DecideProject(string? RequestId, bool Free, [Text(4_000, Lines = true)] string? Reason);

internal sealed record JoinProject(string? RequestId, bool Joins);

/// <summary>Projects that units claim. The first claim that is committed wins.</summary>
internal sealed class ProjectService(
    CommandRunner commands,
    HubDatabase database,
    ProjectQueries projects,
    ProjectClock due,
    Hosts hosts,
    ActivityNotices notices,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    internal const int MaxOpen = 3;
    private const int MaxYears = 5;
    private const int MaxSteps = 60;
    private const int MaxPictures = 9;

    /// <summary>Answers the project's id.</summary>
    public Task<CommandOutcome> Offer(Actor actor, OfferProject request) =>
        commands.RunFor(actor.Member, request.RequestId, $"offer project {request.Node}", now =>
        {
            var (id, today) = (Ids.New("pj-"), calendar.DateOf(now));
            return Task.FromResult(
                !Hosts.ActsFor(actor, request.Node) ? CommonRefusals.NotFound
                : request.Plan is not { Steps: { } steps } plan
                || Texts.Required(() => plan.Title) is not { } title
                || Texts.Required(() => plan.About) is not { } about
                || Texts.Optional(() => plan.Sites) is not { } sites
                || Texts.Optional(() => plan.Partners) is not { } partners
                    ? ActivityRefusals.Text
                : plan.Places is < 0 or > ActivityRules.MaxPlaces ? ProjectRefusals.Places
                : steps.Length > MaxSteps
                || steps.Any(it =>
                    Texts.Required(() => it.Title) is null || it!.Day <= today || it.Day > today.AddYears(MaxYears)
                )
                || steps.DistinctBy(static it => it.Day).Count() < steps.Length
                    ? ProjectRefusals.Steps
                : Insert(
                        id,
                        request.Node!,
                        new ProjectPlan(
                            title,
                            about,
                            sites,
                            partners,
                            plan.Places,
                            [.. steps.Select(static it => it with { Title = Texts.Required(() => it.Title)! })]
                        ),
                        now
                    )
                    .Answer(id)
                    .Audit(ProjectActions.Offer, request.Node!, id)
                    .NotifyOpenPages(ActivityNotices.Project, id)
            );
        });

    public Task<Refusal?> Claim(Actor actor, string id, UnitRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"claim {id} {request.Unit}", async now =>
        {
            Sql open = $"select count(*) from project where unit = {request.Unit ?? ""} and state in {ProjectRow.Held}";
            return await projects.Visible(actor, id) is not { } row
                || (await hosts.Below(actor, row.Node)).All(it => it.Id != request.Unit)
                    ? CommonRefusals.NotFound
                : row.IsHeld && row.Unit == request.Unit ? new Changes()
                : row.State != ProjectState.Free
                    ? row.IsHeld ? ProjectRefusals.Claimed
                        : ProjectRefusals.Changed
                : await database.First<long>(open) >= MaxOpen ? ProjectRefusals.ProjectsOpen
                // Locks the unit, so that its claims of different projects are counted one after the other.
                : new Changes()
                    .Must($"update node set name = name where id = {request.Unit} and dissolved_at is null")
                    .Then(await RunOn(row with { Unit = request.Unit }, ProjectEntryKind.Claimed, "", now))
                    .Must($"update project set version = version where id = {id} and ({open}) <= {MaxOpen}")
                    .Audit(ProjectActions.Claim, request.Unit!, id);
        });

    public Task<Refusal?> Report(Actor actor, string id, ReportProgress request) =>
        commands.Run(actor.Member, request.RequestId, $"report {id}", async now =>
        {
            if (await projects.Visible(actor, id) is not { } row || !row.IsHeldBy(actor))
            {
                return CommonRefusals.NotFound;
            }

            // It is free by now, whether or not the clock has had its turn.
            if (row is { State: ProjectState.Asked, Step: null } && row.DueAt <= now)
            {
                return ProjectRefusals.Changed;
            }

            var (today, pictures) = (calendar.DateOf(now), request.Pictures ?? []);
            if (
                Texts.Required(() => request.Text) is not { } text
                || pictures.Length is 0 or > MaxPictures
                || !pictures.All(RequestId.IsValid)
                || pictures.Length
                    != await database.First<int>(
                        $"""
                        select count(*) from media where id in {pictures} and owner = {actor.Member} and gathering = {id}
                            and not exists (select 1 from project_picture where media = media.id)
                        """
                    )
            )
            {
                return ProjectRefusals.Report;
            }

            var upTo = request.Step && row.Step > today ? row.Step.Value : today;
            return (
                request.Done
                    ? row.Becomes(ProjectState.Done, ProjectEntryKind.Done, text, now)
                    : await due.RunOn(row, ProjectEntryKind.Progress, text, upTo, now)
            )
                .May(
                    $"update project_step set reported = 1 where project = {id} and day >= {row.Step ?? DateOnly.MaxValue} and day <= {upTo}"
                )
                .Insert($"project_picture (media, project, seq)", pictures, picture =>
                    $"{picture}, {id}, {row.Version + 1}"
                )
                .Audit(ProjectActions.Report, row.Unit!, id);
        });

    public Task<Refusal?> Return(Actor actor, string id, ReasonedRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"return {id}", async now => await projects.Visible(actor, id)
                is not { } row
            || !row.IsHeldBy(actor)
                ? CommonRefusals.NotFound
            : Texts.Required(() => request.Reason) is not { } reason ? ActivityRefusals.Reason
            : row.Becomes(ProjectState.Free, ProjectEntryKind.Returned, reason, now)
                .Audit(ProjectActions.Return, row.Unit!, id)
                .Then(await due.Notify(row, ActivityNews.ProjectReturned, now, reason)));

    public Task<Refusal?> Decide(Actor actor, string id, DecideProject request) =>
        commands.Run(actor.Member, request.RequestId, $"decide {id} {request.Free}", async now =>
            await projects.Visible(actor, id) is not { } row || !row.IsAbove(actor) ? CommonRefusals.NotFound
            : row.State != ProjectState.Overdue ? ProjectRefusals.Changed
            : Texts.Required(() => request.Reason) is not { } reason ? ActivityRefusals.Reason
            : (
                request.Free
                    ? row.Becomes(ProjectState.Free, ProjectEntryKind.Freed, reason, now)
                        .Then(await due.Notify(row, ActivityNews.ProjectFreed, now, reason))
                    : await RunOn(row, ProjectEntryKind.Kept, reason, now)
            )
                .NotifyWorklist(row.Node)
                .Audit(ProjectActions.Decide, row.Node, id)
        );

    public Task<Refusal?> Withdraw(Actor actor, string id, ReasonedRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async now => await projects.Visible(actor, id)
                is not { } row
            || !Hosts.Organises(actor, row.Path)
                ? CommonRefusals.NotFound
            : row.State is ProjectState.Done or ProjectState.Withdrawn ? ProjectRefusals.Changed
            : Texts.Required(() => request.Reason) is not { } reason ? ActivityRefusals.Reason
            : row.Becomes(ProjectState.Withdrawn, ProjectEntryKind.Withdrawn, reason, now)
                .Audit(ProjectActions.Withdraw, row.Node, id)
                .Then(await due.Notify(row, ActivityNews.ProjectWithdrawn, now, reason)));

    /// <summary>The places are counted inside the transaction.</summary>
    public Task<Refusal?> Join(Actor actor, string id, JoinProject request) =>
        commands.Run(actor.Member, request.RequestId, $"join {id} {request.Joins}", async now =>
        {
            var changes = new Changes().NotifyOpenPages(ActivityNotices.Project, id);
            return await projects.Visible(actor, id) is not { } row ? CommonRefusals.NotFound
                : !request.Joins
                    ? changes.May($"delete from project_place where project = {id} and member = {actor.Member}")
                : await projects.HasPlace(actor.Member, id) ? new Changes()
                : !row.IsHeld ? ActivityRefusals.NotOpen
                : row.Taken >= row.Places ? ProjectRefusals.Full
                : changes
                    .Must($"update project set version = version where id = {id} and state in {ProjectRow.Held}")
                    .Must(
                        $"""
                        insert into project_place (project, member, at) select {id}, {actor.Member}, {now}
                            where (select count(*) from project_place where project = {id}) < {row.Places}
                        """
                    );
        });

    public static Changes Insert(string id, string node, ProjectPlan plan, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"""
                insert into project (id, node, title, about, sites, partners, places, at, state)
                values ({id}, {node}, {plan.Title}, {plan.About}, {plan.Sites}, {plan.Partners}, {plan.Places}, {now},
                    {ProjectState.Free})
                """
            )
            .Insert($"project_step (project, day, title)", plan.Steps, step => $"{id}, {step.Day}, {step.Title}");

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"update project set node = {into}, version = version + 1 where node = {node}")
            .May($"update project set unit = {into}, version = version + 1 where unit = {node}");

    async Task<Changes> INodeEnds.NotifyOfEnd(string node, TreeEvent change)
    {
        var changes = new Changes();
        foreach (
            var row in await projects.Read(
                $"(p.unit = {node} or p.node = {node}) and p.state not in ('Done', 'Withdrawn')"
            )
        )
        {
            Sql units = $"{row.Node}, {row.Unit ?? ""}";
            Sql people = $"select member from project_place where project = {row.Id} union {Hosts.Officers(units)}";
            var notice = new ActivityNotice(
                row.Node == node ? ActivityNews.Dissolved : ActivityNews.HostDissolved,
                row.Id,
                row.Title,
                "",
                change.At
            );
            changes.NotifyOpenPages(ActivityNotices.Project, row.Id).Then(await notices.Send(notice, people));
        }

        return changes;
    }

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"""
            update project set state = case when node = {node} then 'Withdrawn' else 'Free' end, unit = null,
                step = null, due_at = null, version = version + 1
            where (unit = {node} or node = {node}) and state not in ('Done', 'Withdrawn')
            """
        );

    private Task<Changes> RunOn(ProjectRow row, ProjectEntryKind kind, string text, DateTimeOffset now) =>
        due.RunOn(row, kind, text, calendar.DateOf(now), now);
}
