using System.Text.Json;
using Platform.Storage.Queries;

namespace Modules.Cases;

/// <summary>A page of the one list of an officer.</summary>
/// <param name="Next">Asks for the page after it.</param>
/// <param name="LateBelow">How many cases are late at desks below the reader's. A number, and never one for each desk.</param>
public sealed record CaseDeskView(CaseSummary[] Items, string? Next, long LateBelow);

/// <summary>Lists of cases. SQL finds the page, and the files say who may see what of it.</summary>
public sealed class CaseLists(HubDatabase database, CaseStore store, WorkingDays days, TimeProvider clock)
    : IFeature,
        IWorklistSource
{
    /// <summary>Whether the person takes part in the case <c>c</c> or is named in it.</summary>
    public static Sql Involves(Actor actor)
    {
        Sql involved = $"c.id in (select p.file from case_party p where p.member = {actor.Member})";
        foreach (var it in Appellation.GetAll(actor.Name))
        {
            Sql fits =
                $"and exists (select 1 from office held where held.member = {actor.Member} and held.role in {Array.ConvertAll(it.Posts, static post => $"{post}")})";
            involved =
                $"{involved} or (replace(c.naming, {it.Text}, '') <> c.naming {(it.Posts is [] ? (Sql)$"" : fits)})";
        }

        return $"({involved})";
    }

    /// <summary>The cases that the member takes part in: open ones first, then the newest.</summary>
    public async Task<CaseFile[]> GetAll(Actor member, bool threads, CancellationToken cancellation = default) =>
        await store.Read(
            CaseCaller.From(member),
            [
                .. await database.Query<string>(
                    $"""
                    select c.id from case_file c where c.id in (select p.file from case_party p
                        where p.member = {member.Member} and p.role <> {PartyRole.Barred}) and {CaseKinds.IsOn}
                    order by case when c.closed_at is null then 0 else 1 end, c.filed_at desc, c.id limit {Paging.Max}
                    """,
                    cancellation
                ),
            ],
            clock.Now(),
            threads,
            cancellation
        );

    /// <summary>Running cases with the earliest deadline first, or the others with the newest first.</summary>
    public async Task<CaseDeskView> List(
        Actor officer,
        bool done,
        string? after,
        CancellationToken cancellation = default
    )
    {
        var now = clock.Now();
        var (files, next) = await Page(officer, done, after, Paging.Default, now, cancellation);
        // All are counted in an index, without reading a row. The few that the officer takes part in are taken off.
        var late = await OfficerScope.Read(OfficerScope.PathsOf(officer, SitsAt), path => database.Query<long>(
                $"""
                select (select count(*) from node n cross join case_file c where {LateBelow(path)}) - (
                    select count(distinct c.id) from case_party p cross join case_file c cross join node n
                    where p.member = {officer.Member} and c.id = p.file and {LateBelow(path)})
                """,
                cancellation
            ));
        return new CaseDeskView([.. files.Select(CaseSummary.From)], next, late.Sum());

        Sql LateBelow(string path) =>
            $"n.path > {path} and n.path < {Paths.End(path)} and c.node = n.id and c.deadline <= {now} and c.late_at is not null";
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (files, _) = await Page(officer, done: false, null, Paging.Max, now, cancellation);
        var parts = await database.Query<(string Id, DateTimeOffset Since, DateTimeOffset Due)>(
            $"""
            select c.id, c.filed_at, p.due_at from case_party p join case_file c on c.id = p.file
            where p.member = {officer.Member} and p.due_at is not null and p.settled_at is null
                and c.deadline is not null and {CaseKinds.IsOn}
            """,
            cancellation
        );
        var seen =
            parts.Count == 0
                ? []
                : await store.Read(
                    CaseCaller.From(officer),
                    [.. parts.Select(static it => it.Id)],
                    now,
                    threads: false,
                    cancellation
                );
        var nextDayEnds = days.EndOf(now, 1);

        // The only reminder is on the last working day.
        WorkItem MatterOf(CaseFile file, DateTimeOffset since, DateTimeOffset due) =>
            new(WorkItemKind.Case, file.Id, null, since, due)
            {
                Quiet = due <= now || due >= nextDayEnds,
                Variant = file.Row is { Kind: CaseKind.Suggestion, Filer: "" }
                    ? "promise"
                    : JsonNamingPolicy.CamelCase.ConvertName($"{file.Row.Kind}"),
                Name = NameOf(file),
            };
        return
        [
            .. files
                .Where(static it => !it.IsPaused && it.AuthorizeHandle() is null)
                .Select(it => MatterOf(it, it.Row.FiledAt, it.Deadline!.Value)),
            .. parts.Join(
                seen,
                static it => it.Id,
                static it => it.Id,
                (part, file) => MatterOf(file, part.Since, part.Due) with { To = CaseRow.PathOf(file.Id) }
            ),
        ];
    }

    private static Refusal? SitsAt(Actor actor, string path) =>
        actor.TrustedOffices.Any(it => it.Path == path && Rights.CommitteeRoles.Contains(it.Role))
            ? null
            : RightRefusals.OfficerOnly;

    /// <summary>
    /// One statement for each post and way of coming to it, so that an index gives each in order, however many cases
    /// lie there.
    /// </summary>
    private async Task<(CaseFile[] Files, string? Next)> Page(
        Actor officer,
        bool done,
        string? after,
        int count,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (at, id) =
            after?.Split('.') is [var ms, var last] && long.TryParse(ms, out var parsed)
                ? (parsed, last)
                : (done ? long.MaxValue : 0, "");
        var found = new List<(long At, string Id)>();
        foreach (var post in officer.TrustedOffices.GroupBy(static it => it.Node, static it => it.Role))
        {
            string[] own =
            [
                .. store.Kinds.Where(it => it.Terms.Roles.Intersect(post).Any()).Select(static it => $"{it.Kind}"),
            ];
            var leads = post.Contains(Role.Secretary);
            Sql lies = $"c.node = {post.Key} and c.kind in {own}";
            Sql cameUp = $"c.above = {post.Key} and ({leads} = 1 or (c.node <> c.above and c.kind in {own}))";
            foreach (var here in own.Length > 0 || leads ? [lies, cameUp] : Array.Empty<Sql>())
            {
                found.AddRange(await database.Query<(long, string)>(done ? Done(here) : Running(here), cancellation));
            }
        }

        var page = (
            done
                ? found
                    .OrderByDescending(static it => it.At)
                    .ThenByDescending(static it => it.Id, StringComparer.Ordinal)
                : found.OrderBy(static it => it.At).ThenBy(static it => it.Id, StringComparer.Ordinal)
        )
            .Distinct()
            .Take(count + 1)
            .ToArray();
        return page is []
            ? ([], null)
            : (
                await store.Read(
                    CaseCaller.From(officer),
                    [.. page.Take(count).Select(static it => it.Id)],
                    now,
                    threads: false,
                    cancellation
                ),
                page.Length > count ? $"{page[count - 1].At}.{page[count - 1].Id}" : null
            );

        Sql Running(Sql here) =>
            $"""
                select c.deadline, c.id from case_file c
                where {here} and c.deadline is not null and (c.deadline, c.id) > ({at}, {id})
                    and {CaseKinds.IsOn} and not {Involves(officer)} order by c.deadline, c.id limit {count + 1}
                """;

        Sql Done(Sql here) =>
            $"""
                select c.filed_at, c.id from case_file c
                where {here} and c.deadline is null and (c.filed_at, c.id) < ({at}, {id})
                    and {CaseKinds.IsOn} and not {Involves(officer)} order by c.filed_at desc, c.id desc limit {count
                    + 1}
                """;
    }

    /// <summary>Who brought it, if this officer may know, and what it is about.</summary>
    private static WorkItemName NameOf(CaseFile file) =>
        CaseView.PartiesOf(file).FirstOrDefault(static party => party.Role == PartyRole.Owner) is { Name: not "" } owner
            ? new WorkItemName(
                owner.Name,
                file.Parties.First(party => party.Side == owner.Side && party.Role == owner.Role).Member,
                CaseSummary.From(file).Subject
            )
            : new WorkItemName("", null, CaseSummary.From(file).Subject);
}
