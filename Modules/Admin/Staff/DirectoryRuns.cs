using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Notifications;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>What became of a run. The names are stored.</summary>
internal enum RunState
{
    Waiting,
    Running,
    Done,

    /// <summary>The directory was not read to its end. Nothing was changed.</summary>
    Incomplete,

    /// <summary>Too many are gone in it. Nothing was changed.</summary>
    Doubtful,

    /// <summary>An operator said that they are gone indeed, and the run after it took that on.</summary>
    Accepted,

    /// <summary>An operator said that the directory was wrong.</summary>
    Dismissed,
}

/// <summary>One reading of the directory.</summary>
/// <param name="People">Members with a 工号 who had not left before it.</param>
/// <param name="Gone">Those of them who are gone or disabled in it.</param>
/// <param name="Leavers">Those of them who were so for the second time, and have left.</param>
/// <param name="Linked">Members who got a 工号.</param>
[method: ExplicitConstructor]
internal sealed record DirectoryRun(
    string Id,
    DateTimeOffset At,
    RunState State,
    int Entries,
    int People,
    int Gone,
    int Leavers,
    int Linked,
    DirectoryFault? Fault
)
{
    /// <summary>How its file was read; absent for a server.</summary>
    public TablePreview? Reading => Stored is null ? null : JsonSerializer.Deserialize<TablePreview>(Stored);

    [JsonIgnore]
    public string? Stored { get; init; }

    internal DirectoryRun With(TablePreview? reading) =>
        this with
        {
            Stored = reading is null ? null : JsonSerializer.Serialize(reading),
        };
}

/// <summary>
/// Reads the company's directory every night, and when an operator asks. A run changes links, sessions and where messages go,
/// and never anybody's standing, password or phone.
/// </summary>
internal sealed class DirectoryRuns(
    HubDatabase database,
    CommandRunner commands,
    IOptions<DirectoryOptions> options,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<DirectoryRuns> log
) : IFeature, IJob, IWatch
{
    private const int Shown = 14;

    /// <summary>Rows in one transaction: on SQLite everybody else waits for it.</summary>
    private const int Chunk = 200;

    /// <summary>If a run takes longer, its process is assumed to have died.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(30);

    public JobInfo Info { get; } =
        new("staff-directory", "同步员工目录", "Read the staff directory") { Patience = Longest };

    public Task<IReadOnlyList<DirectoryRun>> Latest(int count = Shown) =>
        database.Query<DirectoryRun>(
            $"""
            select id, at, state, entries, people, gone, leavers, linked, fault, reading as stored
            from directory_run order by at desc, busy nulls last, id limit {count}
            """
        );

    /// <summary>Asks for a run now. The clock starts it within seconds.</summary>
    public async Task<Refusal?> Validate(string actorId) =>
        !options.Value.IsOn
            ? DirectoryRefusals.Off
            : await Commit(
                new Changes().Must(Waiting(allowed: 0)).Audit(DirectoryActions.Ask, "directory"),
                actorId,
                DirectoryRefusals.Running
            );

    /// <summary>
    /// Accepts or dismisses the latest run if it is doubtful. Accepting starts a new run that allows that many leavers,
    /// so stale data is never applied.
    /// </summary>
    public async Task<Refusal?> Decide(string actorId, string id, bool accept)
    {
        if (await Latest(1) is not [{ State: RunState.Doubtful } run] || run.Id != id)
        {
            return DirectoryRefusals.Decided;
        }

        var state = accept ? RunState.Accepted : RunState.Dismissed;
        var changes = new Changes().Must(
            $"update directory_run set state = {state} where id = {id} and state = {RunState.Doubtful}"
        );
        return await Commit(
            (accept ? changes.Must(Waiting(run.Gone)) : changes).Audit(
                DirectoryActions.Decide,
                "directory",
                $"{state} {run.Gone}"
            ),
            actorId,
            DirectoryRefusals.Decided
        );
    }

    public ValueTask<bool> IsEnabled() => ValueTask.FromResult(options.Value.IsOn);

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        await Next();
        if (await Latest(1) is [{ State: RunState.Incomplete }])
        {
            JobTurn.FailWithOwnAlarm();
        }
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        (
            options.Value.IsOn
                ? (await Latest(2)).FirstOrDefault(static it => it.State is not (RunState.Waiting or RunState.Running))
                : null
        ) switch
        {
            { State: RunState.Doubtful } run =>
            [
                new Trouble(
                    $"directory/{run.Id}",
                    $"员工目录里有 {run.Gone} 人不见了或被停用（共 {run.People} 人）。没有做任何改动，请确认是否属实。",
                    $"{run.Gone} of {run.People} people are gone or disabled in the directory. Nothing was changed: please say whether that is right.",
                    "/admin/directory"
                ),
            ],
            { State: RunState.Incomplete } run =>
            [
                new Trouble(
                    $"directory/{run.Id}",
                    "员工目录没有读完，没有做任何改动。",
                    "The directory could not be read to its end. Nothing was changed.",
                    "/admin/directory"
                ),
            ],
            { Reading.Notes: var notes } run
                when Array.Find(notes, static it => it.Kind == FileStaff.UnknownState) is { } note =>
            [
                new Trouble(
                    $"directory/{run.Id}",
                    $"员工目录：{note.Zh}。",
                    $"In the directory: {note.En}.",
                    "/admin/directory"
                ),
            ],
            _ => [],
        };

    /// <summary>Does the run that is due, if there is one.</summary>
    internal async Task Next()
    {
        var (now, last) = (clock.Now(), (await Latest(1)).SingleOrDefault());
        var night = calendar.At(calendar.DateOf(now), options.Value.At);
        if (last is { State: RunState.Running } && last.At < now - Longest)
        {
            await database.Execute(End(last with { State = RunState.Incomplete, Fault = DirectoryFault.Interrupted }));
        }
        else if (
            last?.State != RunState.Waiting
            && (last is null || last.At < (night <= now ? night : night.AddDays(-1)))
        )
        {
            await database.Execute(Waiting(allowed: 0));
        }
        else if (last?.State != RunState.Waiting)
        {
            return;
        }

        if (
            await database.First<(string Id, int Allowed)?>(
                $"select id, allowed from directory_run where state = {RunState.Waiting}"
            )
                is var (id, allowed)
            && await database.Execute(
                $"update directory_run set state = {RunState.Running}, at = {now} where id = {id} and state = {RunState.Waiting}"
            ) > 0
        )
        {
            var run = new DirectoryRun(id, now, RunState.Incomplete, 0, 0, 0, 0, 0, null);
            try
            {
                await Run(run, allowed);
            }
            catch (Exception fault)
            {
                var why = (fault as IncompleteException)?.Fault ?? DirectoryFault.Interrupted;
                log.Fault(fault, $"Reading the directory ({why})", LogLevel.Warning);
                await database.Execute(End(run.With((fault as IncompleteException)?.Reading) with { Fault = why }));
            }
        }
    }

    private async Task Run(DirectoryRun run, int allowed)
    {
        var tally = new StaffTally(
            await database.Query<Listed>(
                $"""
                select m.id, m.number, m.name, m.phone, m.staff_number, case when l.member is null then 0
                    else 1 end as is_missed,
                    coalesce(l.accepted, 0) as is_accepted, case when l.left_at is null then 0 else 1 end as has_left
                from member m left join leaver l on l.member = m.id where m.node <> 'x-outside'
                """
            )
        );
        var reading = await Task
            .Factory.StartNew(
                () => options.Value.Read(run.At, tally.Take),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .WaitAsync(Longest);
        if (tally.Entries == 0)
        {
            throw new IncompleteException(DirectoryFault.Empty) { Reading = reading };
        }

        run = run.With(
            reading is null || tally.WithOtherZeros == 0
                ? reading
                : reading with
                {
                    Notes = [.. reading.Notes, Zeros(tally.WithOtherZeros)],
                }
        );
        var gone = tally.Gone();
        run = run with { Entries = tally.Entries, People = tally.People, Gone = gone.Count };
        if (gone.Count > allowed && StaffTally.IsDoubtful(gone.Count(static it => !it.IsAccepted), run.People))
        {
            await database.Execute(End(run with { State = RunState.Doubtful }));
            return;
        }

        run = run with
        {
            State = RunState.Done,
            Leavers = gone.Count(static it => it.IsMissed),
            Linked = await Link(tally),
        };
        await database.WriteAsync(
            (connection, transaction) =>
                Apply(connection, transaction, run, tally, gone, isAccepted: gone.Count <= allowed),
            default
        );
    }

    private static TableNote Zeros(int count) =>
        new(
            "zeros",
            $"{count} 个工号与名册只差开头的零，按同一个人计；表格软件常会去掉这些零，所以这次不补填工号",
            $"Entries whose 工号 differs only in its leading zeros count as the same person: {count}. A spreadsheet may have cut the zeros, so no 工号 is added",
            count,
            []
        );

    /// <summary>Stores 工号 and ids in messengers for members who have none. Returns how many got a 工号.</summary>
    private async Task<int> Link(StaffTally tally)
    {
        var (now, links) = (clock.Now(), tally.Links());
        var held = (
            await database.Query<(string Member, string Channel)>(
                $"select member, channel from contact where channel in {DeliveryChannels.Employers} union all select member, provider from unlinked"
            )
        ).ToHashSet();
        var statements = links
            .Select(it => MemberRows.FillStaffNumber(it.Member, it.StaffNumber, now))
            .Concat(
                tally
                    .Accounts()
                    .Where(it => !held.Contains((it.Member, it.Channel.ToString())))
                    .Select(static it => AccountRows.LinkListed(it.Member, it.Channel, it.Address))
            );
        foreach (var some in statements.Chunk(Chunk))
        {
            await database.WriteAsync(
                async (_, transaction) =>
                {
                    foreach (var statement in some)
                    {
                        await transaction.Execute(statement);
                    }

                    return true;
                },
                default
            );
        }

        return links.Count;
    }

    private async Task<bool> Apply(
        DbConnection connection,
        DbTransaction transaction,
        DirectoryRun run,
        StaffTally tally,
        List<Listed> gone,
        bool isAccepted
    )
    {
        if (await transaction.Execute(End(run)) == 0)
        {
            return false;
        }

        var now = clock.Now();
        string[] missed = [.. gone.Where(static it => !it.IsMissed).Select(static it => it.Id)],
            left = [.. gone.Where(static it => it.IsMissed).Select(static it => it.Id)];
        string[] messengers = [.. DeliveryChannels.Employers.Except([nameof(DeliveryChannel.Mail)])];
        Sql back = LeaverRows.Remove(tally.Back());
        Sql once = LeaverRows.Add(missed, isAccepted);
        Sql twice = LeaverRows.MarkLeft(left, now);
        Sql identities = AccountRows.UnlinkOidc(left);
        Sql accounts = AccountRows.Unlink(left, messengers);
        // Running hubs close the connections of sessions that are gone within seconds.
        Sql sessions = AccountRows.EndCompanySessions(left);
        Sql mails = $"select member, address from contact where member in {left} and channel = {DeliveryChannel.Mail}";
        // A private address stays. Where the directory has no addresses, the hub cannot tell which is private.
        string[] atWork =
        [
            .. (await connection.QueryAsync<(string Member, string Address)>(Command(mails)))
                .Where(it => tally.Domains.Count == 0 || tally.Domains.Contains(it.Address.Split('@')[^1]))
                .Select(static it => it.Member),
        ];
        Sql workMails = AccountRows.Unlink(atWork, [nameof(DeliveryChannel.Mail)]);
        foreach (var statement in new[] { back, once, twice, identities, accounts, sessions, workMails })
        {
            await connection.ExecuteAsync(Command(statement));
        }

        await AuditRows.AppendAsync(
            database,
            connection,
            transaction,
            [
                new AuditWrite(
                    now,
                    "hub",
                    DirectoryActions.Run,
                    "directory",
                    $"entries {run.Entries}, gone {run.Gone}, left {run.Leavers}, linked {run.Linked}"
                ),
                .. left.Select(member => new AuditWrite(now, "hub", DirectoryActions.Left, member, "")),
            ],
            default
        );
        return true;

        CommandDefinition Command(Sql statement)
        {
            var (text, values) = statement.Read();
            return new CommandDefinition(database.Dialect(text), values, transaction);
        }
    }

    private async Task<Refusal?> Commit(Changes changes, string actorId, Refusal overtaken) =>
        await commands.Run(changes, actorId) is var refusal && refusal == CommonRefusals.Overtaken
            ? overtaken
            : refusal;

    private Sql Waiting(int allowed) =>
        $"insert into directory_run (id, at, state, busy, allowed) values ({Ids.New("dr-")}, {clock.Now()}, {RunState.Waiting}, 1, {allowed}) on conflict do nothing";

    private static Sql End(DirectoryRun run) =>
        $"""
            update directory_run set state = {run.State}, busy = null, entries = {run.Entries}, people = {run.People},
                gone = {run.Gone}, leavers = {run.Leavers},
                linked = {run.Linked}, fault = {run.Fault}, reading = {run.Stored}
            where id = {run.Id} and state = {RunState.Running}
            """;
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class DirectoryActions
{
    public const string Ask = "directory.ask";
    public const string Clear = "directory.clear";
    public const string Decide = "directory.decide";
    public const string Keep = "directory.keep";
    public const string Left = "directory.left";
    public const string Look = "directory.look";
    public const string Pause = "directory.pause";
    public const string Run = "directory.run";
    public const string Unkeep = "directory.unkeep";
}
