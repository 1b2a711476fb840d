using System.IO.Compression;
using System.Text;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Modules.Supervision;

/// <summary>
/// Makes the zips of committees in the background, one at a time and a branch at a time, so that memory holds one text.
/// If the process ends meanwhile, the zip is begun again by itself.
/// </summary>
[PartOf(OptionalPart.Records)]
internal sealed class HandbookPacker(
    HandbookJobs jobs,
    HandbookReader reader,
    IOrganisationStore organisation,
    MediaStore media,
    WordFiles files,
    Spool spool,
    UploadAllowance disk,
    AccessLog accessLog,
    UnfinishedWork work,
    IHostApplicationLifetime lifetime,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<HandbookPacker> log
) : IWebFeature, IJob, IDisposable
{
    private const int MaxParts = 80;

    /// <summary>A job of another process that has said nothing for so long has lost that process.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(30);

    private readonly SemaphoreSlim _turn = new(1);

    public JobInfo Info { get; } =
        new("handbook-zips", "重新打包中断的工作手册", "Restart interrupted zips of handbooks")
        {
            Every = UnfinishedWork.HeartbeatInterval,
            IsHeavy = true,
        };

    /// <summary>A zip takes no further handbook beyond this. With the largest one it still fits a PostgreSQL value.</summary>
    internal long PartBytes { get; set; } = 256L << 20;

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        work.Resume(Info, (id, _) => Restart(id, cancellation), id => jobs.Report(id, HandbookJobState.Failed, 0));

    public async Task<(Refusal? Refusal, HandbookJob? Job)> Start(
        Actor actor,
        NodeRow node,
        string? request,
        HandbookSpan span
    )
    {
        var branches = await jobs.BranchesBelow(node, span);
        var outcome = await jobs.Start(actor, node, request, span, branches.Count);
        if (outcome.Refusal is not null || await jobs.Find(actor, node.Id) is not { } job)
        {
            return (outcome.Refusal ?? CommonRefusals.NotFound, null);
        }

        if (job is { State: HandbookJobState.Running, Done: 0 } && !work.IsRunningHere(job.Id))
        {
            await work.Record(Info, job.Id);
            work.Start(job.Id, () => Run(job, actor.Member, node, branches));
        }

        return (null, job);
    }

    public async Task<HandbookJob?> Read(Actor actor, string node) =>
        await jobs.Find(actor, node) is var job
        && job is { State: HandbookJobState.Running }
        && !work.IsRunningHere(job.Id)
        && job.AliveAt < clock.Now() - MaxSilence
            ? job with
            {
                State = HandbookJobState.Failed,
            }
            : job;

    public void Dispose() => _turn.Dispose();

    /// <summary>A path that Windows takes, and that no earlier entry has, whatever its case.</summary>
    private static string EntryName(string[] names, string title, HashSet<string> taken)
    {
        var folders = names.SkipLast(1).TakeLast(3).Select(static it => $"{FileNames.Folder(it)}/");
        var stem = $"{string.Concat(folders)}{FileNames.Part(names[^1])}-{title}工作手册";
        return Enumerable
            .Range(1, taken.Count + 1)
            .Select(nth => nth == 1 ? $"{stem}.docx" : $"{stem}（{nth}）.docx")
            .First(taken.Add);
    }

    private async Task Restart(string id, CancellationToken cancellation)
    {
        if (
            await jobs.Unfinished(id) is ({ } requester, { } node)
            && await organisation.Actor(requester, cancellation) is { } actor
            && await reader.Open(actor, node, cancellation) is { } place
            && await jobs.Find(actor, node) is { } job
            && job.Id == id
            && await jobs.BranchesBelow(place.Node, new HandbookSpan(job.From, job.To)) is var branches
            && branches.Count == job.Total
        )
        {
            await jobs.DropParts(id);
            await Run(job, requester, place.Node, branches);
            return;
        }

        // The requester's rights or the branches have changed meanwhile.
        await jobs.Report(id, HandbookJobState.Failed, 0);
    }

    private async Task Run(HandbookJob job, string requester, NodeRow node, List<(string Id, string[] Names)> branches)
    {
        var stopping = lifetime.ApplicationStopping;
        try
        {
            while (!await _turn.WaitAsync(HeartbeatInterval, stopping))
            {
                await jobs.Report(job.Id, HandbookJobState.Running, 0);
            }

            try
            {
                await Pack(job, requester, node, branches, stopping);
            }
            finally
            {
                _turn.Release();
            }
        }
        catch (Exception fault) when (!stopping.IsCancellationRequested)
        {
            log.Fault(fault, "Packing handbooks");
            await jobs.Report(job.Id, HandbookJobState.Failed, 0);
        }

        await jobs.DropParts(job.Id);
    }

    private async Task Pack(
        HandbookJob job,
        string requester,
        NodeRow node,
        List<(string Id, string[] Names)> branches,
        CancellationToken stopping
    )
    {
        var (span, taken) = (new HandbookSpan(job.From, job.To), new HashSet<string>(StringComparer.OrdinalIgnoreCase));
        var title = Handbook.TitleOf(span);
        (string Branch, string Entry)[] books = [.. branches.Select(it => (it.Id, EntryName(it.Names, title, taken)))];
        for (var (part, done) = (1, 0); done < books.Length; part++)
        {
            if (part > MaxParts)
            {
                await jobs.Report(job.Id, HandbookJobState.TooLarge, done);
                return;
            }

            await using var file = spool.Create();
            if (await Fill(file, job with { Done = done }, requester, node, books, stopping) is not { } reached)
            {
                return;
            }

            var isWhole = part == 1 && reached == books.Length;
            var range = isWhole ? "" : $"（第{done + 1}至{reached}本，共{books.Length}本）";
            // It belongs to nobody, so that it uses up nobody's allowance for uploads.
            var saved = await media.SaveAsync(
                new NewMedia(RosterAct.Hub.Actor, null, MediaPurpose.File, null, "application/zip", 0, 0)
                {
                    Name = $"{FileNames.Part(node.Name)}-{title}{range}工作手册.zip",
                    Max = file.Length,
                },
                file,
                stopping
            );
            if (isWhole)
            {
                await jobs.Report(job.Id, HandbookJobState.Done, reached, saved.Id);
                return;
            }

            await jobs.AddPart(job.Id, part, reached - done, saved.Id);
            done = reached;
        }

        await jobs.Report(job.Id, HandbookJobState.Done, books.Length);
    }

    /// <summary>Writes the next zip, and answers how many handbooks are done with it. Null if the job has ended.</summary>
    private async Task<int?> Fill(
        FileStream file,
        HandbookJob job,
        string requester,
        NodeRow node,
        (string Branch, string Entry)[] books,
        CancellationToken stopping
    )
    {
        var (span, done) = (new HandbookSpan(job.From, job.To), job.Done);
        // .NET marks names that are not ASCII as UTF-8, which is what makes Windows read them so.
        await using var zip = await ZipArchive.CreateAsync(
            file,
            ZipArchiveMode.Create,
            leaveOpen: true,
            null,
            stopping
        );
        for (; done < books.Length && file.Length < PartBytes; done++)
        {
            var state = disk.IsReached ? HandbookJobState.TooLarge : HandbookJobState.Running;
            if (!await jobs.Report(job.Id, state, done) || state != HandbookJobState.Running)
            {
                return null;
            }

            await using var book = await Write(requester, books[done].Branch, span, stopping);
            if (book is null)
            {
                await jobs.Report(job.Id, HandbookJobState.Failed, done);
                return null;
            }

            // A Word file is compressed already.
            var entry = zip.CreateEntry(books[done].Entry, CompressionLevel.NoCompression);
            entry.LastWriteTime = clock.Now().ToOffset(calendar.Offset);
            await using var content = await entry.OpenAsync(stopping);
            await book.CopyToAsync(content, stopping);
        }

        if (done == books.Length && await jobs.MovedAway(node, span) is { Count: > 0 } away)
        {
            await using var note = new StreamWriter(
                await zip.CreateEntry("未收入的组织.txt").OpenAsync(stopping),
                Encoding.UTF8
            );
            await note.WriteAsync($"下列组织已划转，工作手册请向其现在的上级索取：\r\n{string.Join("\r\n", away)}\r\n");
        }

        return done;
    }

    /// <summary>By the rights that the requester has at this moment. Null if they have lost them.</summary>
    private async Task<FileStream?> Write(
        string requester,
        string branch,
        HandbookSpan span,
        CancellationToken stopping
    )
    {
        if (
            await organisation.Actor(requester, stopping) is not { } actor
            || await reader.Open(actor, branch, stopping) is not { } place
            || await accessLog.NoteAsync(requester, HandbookActions.Export, branch, $"{span.From:O} {span.To:O}")
                is not null
        )
        {
            return null;
        }

        var book = await reader.Read(actor, place, span, stopping);
        return await files.Make(file => HandbookFile.Write(file, book, calendar), book.Pictures, stopping);
    }
}
