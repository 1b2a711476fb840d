using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Bench.Handbook;
using Grains.Gatherings;
using Modules.Study;
using Platform.Core;
using Platform.Storage;

namespace Bench.Beside;

/// <summary>One kind of heavy work.</summary>
/// <param name="Prepare">Is not measured, and lasts until the work begins.</param>
/// <param name="Finish">Ends when the hub has done the work, and throws if it has failed.</param>
internal sealed record Chore(string Name, Func<Task> Prepare, Func<Task> Finish);

/// <summary>The heavy work of a committee of 60 branches.</summary>
internal sealed class Chores(HubDatabase database, CancellationToken cancellation)
{
    public static readonly string[] Names = ["photos", "zip", "check", "import", "month", "film", "index", "backup"];

    private const int Imported = 10_000;
    private const int Unindexed = 30_000;
    private const int EventsEach = 600;

    private readonly HandbookYear _year = new(Branches: 60, Meetings: 60, FirstPhotos: 60, Photos: 40);
    private readonly Month _month = Month.From(DateOnly.FromDateTime(TestDate.Now.UtcDateTime).AddDays(-1)).Add(-1);
    private string _secretary = "";

    private HandbookPhotos Photos => field ??= new HandbookPhotos(_year, database);

    /// <summary>Before the hub starts.</summary>
    public async Task FillAsync(string[] wanted)
    {
        _secretary = (await _year.FillAsync(database, cancellation))[0];
        if (wanted.Contains("photos"))
        {
            await Photos.TakeAsync(cancellation);
        }

        if (wanted.Contains("month"))
        {
            await database.Execute($"update membership set since = 0", cancellation);
            await StudyMonth.FillAsync(database, _month, EventsEach, cancellation);
        }
    }

    /// <param name="chair">Chairs the room, for which the film is.</param>
    public IEnumerable<Chore> On(ServerProcess hub, string chair)
    {
        using var committee = HandbookCommand.Client(hub, _secretary);
        using var chairs = HandbookCommand.Client(hub, chair);
        committee.Timeout = chairs.Timeout = TimeSpan.FromMinutes(10);
        var (roster, film, hasPrints) = (Roster(), Path.Combine(database.Folder, "film.avi"), false);
        yield return new("photos", Nothing, async () =>
        {
            await Photos.DrawAsync(cancellation);
            hasPrints = true;
        });
        yield return new(
            "zip",
            () => hasPrints ? Photos.CopyAsync(cancellation) : Nothing(),
            () => HandbookCommand.PackAsync(committee, hub, _year, cancellation)
        );
        yield return new("check", Nothing, () => CheckAsync(committee, roster));
        var query = "";
        yield return new(
            "import",
            async () => query = await CheckAsync(committee, roster),
            () => SendAsync(committee, $"/api/imports?requestId=r-beside&{query}", roster, "done")
        );
        yield return new("month", Nothing, () => StudyMonth.CloseAsync(database, _month, cancellation));
        yield return new("film", () => ShootAsync(film), () => UploadAsync(chairs, film));
        yield return new("index", LeaveUnindexedAsync, () =>
            UntilAnyAsync($"search_place where id = {Chat} and seq = {Unindexed}")
        );
        yield return new("backup", MakeBackupDueAsync, async () =>
        {
            await UntilAnyAsync($"daily_backup where writing is null");
            if (await database.First<string>($"select failure_en from daily_backup", cancellation) is { } failure)
            {
                throw new InvalidOperationException($"The backup failed: {failure}");
            }
        });
    }

    private static string Chat => RoomId.OfChat("b-2");

    private static Task Nothing() => Task.CompletedTask;

    private static byte[] Roster() =>
        Encoding.UTF8.GetBytes(
            string.Concat(
                Enumerable
                    .Range(0, Imported)
                    .Select(static it =>
                        $"集团党委/新建第{(it / 50) + 1}党支部,{"王李张刘陈杨黄周吴徐"[it % 10]}{"建国志明秀英文华春海"[it / 10 % 10]}{"军平伟芳娜敏静丽强磊"[it / 100 % 10]},正式党员,{13_900_000_000 + it},2015-07-01\n"
                    )
                    .Prepend("组织路径,姓名,类别,手机,入党日期\n")
            )
        );

    private async Task<string> CheckAsync(HttpClient committee, byte[] roster)
    {
        var report = (await SendAsync(committee, "/api/imports/check", roster, "report")).GetProperty("report");
        return $"hash={report.GetProperty("hash")}&tree={report.GetProperty("tree")}";
    }

    private async Task<JsonElement> SendAsync(HttpClient committee, string path, byte[] roster, string expected)
    {
        using var body = new ByteArrayContent(roster) { Headers = { { "Content-Type", "application/octet-stream" } } };
        using var answer = await committee.PostAsync(path, body, cancellation);
        var last = (await answer.Content.ReadAsStringAsync(cancellation)).TrimEnd().Split('\n')[^1];
        return last.Contains($"\"{expected}\"", StringComparison.Ordinal)
            ? JsonElement.Parse(last)
            : throw new InvalidOperationException($"The import ended with {last}");
    }

    /// <summary>Half a minute in a format that no phone plays, so the hub has to encode it.</summary>
    private async Task ShootAsync(string file)
    {
        var options = "-loglevel error -f lavfi -i testsrc2=s=1280x720:d=30 -f lavfi -i sine=d=30 -c:v mpeg4 -q:v 5";
        using var ffmpeg = Process.Start(Tools.Require("ffmpeg"), [.. options.Split(' '), file]);
        await ffmpeg.WaitForExitAsync(cancellation);
    }

    private async Task UploadAsync(HttpClient chair, string file)
    {
        var room = await database.First<string>($"select id from gathering where state = 'Open'", cancellation);
        using var body = new StreamContent(File.OpenRead(file))
        {
            Headers = { { "Content-Type", "application/octet-stream" } },
        };
        using var answer = await chair.PostAsync(
            $"/api/gatherings/{room}/films?film=f-{Guid.NewGuid().ToString("N")[..22]}&name=film.avi",
            body,
            cancellation
        );
        answer.EnsureSuccessStatusCode();
        await UntilAnyAsync($"film where media is not null or fault is not null");
        if (await database.First<string>($"select fault from film", cancellation) is { } fault)
        {
            throw new InvalidOperationException($"The film was refused: {fault}");
        }
    }

    /// <summary>A chat as after an upgrade or a restore. The hub finds it within a minute.</summary>
    private async Task LeaveUnindexedAsync()
    {
        var (random, now) = (new Random(7), TestDate.Now);
        var rows = Enumerable
            .Range(1, Unindexed)
            .Select(seq =>
            {
                var text = string.Concat(Enumerable.Range(0, 30).Select(_ => (char)random.Next('一', '一' + 3_000)));
                var entry = new Entry(
                    seq,
                    EntryKind.Message,
                    now.AddSeconds(-seq),
                    "m-2-0",
                    "赵建国",
                    $"c-{seq}",
                    Text: text
                );
                return new object?[]
                {
                    Chat,
                    entry.Seq,
                    "Message",
                    entry.At.Ms(),
                    entry.Author,
                    entry.ClientId,
                    EntryBody.Write(entry),
                };
            });
        await database.WriteAsync(
            async (connection, transaction) =>
            {
                await transaction.Execute(
                    $"insert into chat (id, node, epoch, head, fence, founded_at, alive_at) values ({Chat}, 'b-2', 'e-1', {Unindexed}, 0, {now}, {now})"
                );
                var table = new BulkTable("message", "gathering, seq, kind, at, author, client_id, body");
                await database.Bulk.WriteAsync(connection, transaction, table, rows, cancellation);
                return true;
            },
            cancellation
        );
        await UntilAnyAsync($"search_place where id = {Chat}");
    }

    /// <summary>A daily backup waits for a meeting's end unless it is overdue.</summary>
    private async Task MakeBackupDueAsync()
    {
        await database.Execute(
            $"update schema_version set applied_at = {TestDate.Now.AddDays(-3)} where version = 1",
            cancellation
        );
        await UntilAnyAsync($"daily_backup where writing is not null");
    }

    private async Task UntilAnyAsync(Sql rows)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(TimeSpan.FromMinutes(15));
        while (await database.First<long>($"select count(*) from {rows}", patience.Token) == 0)
        {
            await Task.Delay(250, patience.Token);
        }
    }
}
