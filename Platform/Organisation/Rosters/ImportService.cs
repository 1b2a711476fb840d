using System.Globalization;
using System.Security.Cryptography;

namespace Platform.Organisation;

/// <summary>
/// Imports a file for an officer: a check alone, or all of it in one transaction. Nothing is kept between the two: the
/// file comes again, so any web node may take it. One import runs in a process at a time, because it holds the whole
/// roll in memory. Whoever hangs up before the commit has imported nothing.
/// </summary>
public sealed class ImportService(
    StoredRosterReader books,
    NameRule names,
    RosterWriter writer,
    PrintedAccounts printed,
    CommandStore commands,
    IGrainFactory grains,
    TimeProvider clock
) : IDisposable, IWebFeature
{
    /// <summary>More problems are counted, not sent.</summary>
    private const int MaxProblems = 2_000;

    /// <summary>Organisations whose watchers hear of it at once; others see it at their next reading.</summary>
    private const int MaxTold = 200;

    private readonly SemaphoreSlim _one = new(1, 1);

    public void Dispose() => _one.Dispose();

    /// <summary>Reads and judges the file; writes nothing.</summary>
    public Task CheckAsync(ImportOrder order, ImportLines lines, CancellationToken cancellation) =>
        AloneAsync(
            order,
            null,
            lines,
            async file =>
                await lines.WriteAsync(
                    new ImportLine("report")
                    {
                        Report = await ReportAsync(order, file, await JudgeAsync(order, file, lines, cancellation)),
                    }
                ),
            cancellation
        );

    /// <summary>Imports the file that was checked; sent again under its id it is done once.</summary>
    /// <param name="hash">SHA-256 of the checked file, lower hex.</param>
    /// <param name="tree">
    /// What of the tree the checked plan touches: another one by now is refused, for the officer confirmed the first.
    /// </param>
    public async Task ImportAsync(
        ImportOrder order,
        string requestId,
        string hash,
        string tree,
        ImportLines lines,
        CancellationToken cancellation
    )
    {
        if (await FateAsync(order.Who, requestId) is { } before)
        {
            await RepeatAsync(before, lines);
            return;
        }

        await AloneAsync(
            order,
            hash,
            lines,
            async file =>
            {
                var verdict = await JudgeAsync(order, file, lines, cancellation);
                if (verdict.Plan is null)
                {
                    await lines.WriteAsync(
                        new ImportLine("report") { Report = await ReportAsync(order, file, verdict) }
                    );
                }
                else if (verdict.Plan.Footprint() != tree)
                {
                    await lines.RefuseAsync(ImportRefusals.Tree);
                }
                else
                {
                    await WriteAsync(order, requestId, verdict.Plan, Counts(verdict), lines, cancellation);
                }
            },
            cancellation
        );
    }

    private static Task RepeatAsync(ImportCounts stored, ImportLines lines) =>
        SentContent.IsChangedRepeat
            ? lines.RefuseAsync(CommonRefusals.ContentChanged)
            : lines.WriteAsync(new ImportLine("done") { Counts = stored });

    private async Task WriteAsync(
        ImportOrder order,
        string requestId,
        RosterPlan checkedPlan,
        ImportCounts counts,
        ImportLines lines,
        CancellationToken cancellation
    )
    {
        try
        {
            // The codes go first: a code without a member is void, a member without a code could never sign in.
            using var codes = new CodeLines(lines);
            var plan = FirstCodes.Issue(checkedPlan, codes, share => lines.Report("codes", share));
            codes.Flush();
            var ending = await DemoEnding.OfAsync(printed, plan, order.Actor?.Member, order.Session);
            if (ending?.SignIn is { } signIn)
            {
                await lines.WriteAsync(new ImportLine("codes") { Codes = "", SignIn = signIn });
            }

            await lines.FlushAsync();
            var command = CommandWrite.ForCurrentRequest(order.Who, requestId, clock.Now(), "import", Result(counts));
            var act = new RosterAct(order.Who, command)
            {
                FileName = order.Choices.FileName,
                Alongside = ending?.Statements ?? [],
            };
            await writer.ImportAsync(plan, act, new Progress(lines), cancellation);
            Report(plan);
            await lines.WriteAsync(new ImportLine("done") { Counts = counts });
        }
        catch (RosterConflictException conflict)
        {
            var done = await FateAsync(order.Who, requestId);
            await (
                done is not null
                    ? RepeatAsync(done, lines)
                    : lines.RefuseAsync(conflict.IsTree ? ImportRefusals.Tree : ImportRefusals.Collides)
            );
        }
    }

    /// <param name="hash">Of the file that was checked before; null where none was.</param>
    private async Task AloneAsync(
        ImportOrder order,
        string? hash,
        ImportLines lines,
        Func<TableFile, Task> work,
        CancellationToken cancellation
    )
    {
        if (!await _one.WaitAsync(0, cancellation))
        {
            await lines.RefuseAsync(ImportRefusals.Running);
            return;
        }

        try
        {
            if (hash is not null && !string.Equals(Hash(order.File), hash, StringComparison.OrdinalIgnoreCase))
            {
                await lines.RefuseAsync(ImportRefusals.Changed);
                return;
            }

            using var file = TableFile.Open(order.File);
            await work(file);
        }
        catch (TableException fault)
        {
            await lines.RefuseAsync(fault.Problem.Refusing(ImportRefusals.File));
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>What an import added; null where none was done under this id.</summary>
    public async Task<ImportCounts?> FateAsync(string member, string requestId)
    {
        var command = await commands.FindAndCompare(member, requestId);
        return
            command?.Subject == "import"
            && command.Result.Split(' ') is [var members, var nodes, var offices, var minted, .. var later]
            ? new ImportCounts(
                Number(members),
                Number(nodes),
                Number(offices),
                Number(minted),
                Number(later.ElementAtOrDefault(0)),
                Number(later.ElementAtOrDefault(1)),
                Number(later.ElementAtOrDefault(2))
            )
            : null;
    }

    // Not awaited: who misses it reads the change the next time.
    private void Report(RosterPlan plan)
    {
        foreach (var node in plan.Roots().Take(MaxTold))
        {
            grains.GetGrain<IBranchGrain>(node).QueueNotice(new Notice("organisation", node)).Ignore();
        }
    }

    private async Task<RosterVerdict> JudgeAsync(
        ImportOrder order,
        TableFile file,
        ImportLines lines,
        CancellationToken cancellation
    )
    {
        if (RosterCheck.TooLong(file, order.Choices) is { } refused)
        {
            return refused;
        }

        var stored = await books.ReadAsync(cancellation);
        var options = RosterOptions.Now(order.Region) with
        {
            Actor = order.Actor,
            Choices = order.Choices,
            Withheld = order.Actor is { } importer ? await names.WithheldAnywhere(importer) : [],
        };
        return RosterCheck.Run(file, stored, options, share =>
        {
            cancellation.ThrowIfCancellationRequested();
            lines.Report("check", share);
        });
    }

    private async Task<ImportReport> ReportAsync(ImportOrder order, TableFile file, RosterVerdict verdict) =>
        new(
            Hash(order.File),
            file.Form,
            verdict.Plan is null ? null : Counts(verdict),
            verdict.Problems.Count,
            [.. verdict.Problems.Take(MaxProblems)],
            verdict.Preview
        )
        {
            EndsDemo = await printed.AreClosedBy(verdict.Plan) ? true : null,
            Tree = verdict.Plan?.Footprint(),
            Namesakes = verdict.Namesakes.Count > 0 ? [.. verdict.Namesakes.Take(MaxProblems)] : null,
        };

    private static ImportCounts Counts(RosterVerdict verdict) =>
        new(
            verdict.Plan!.Members.Count,
            verdict.Plan.Nodes.Count,
            verdict.Plan.Offices.Count,
            verdict.Minted,
            verdict.Plan.Enterprises.Count,
            verdict.Plan.StaffNumbers,
            verdict.Plan.Updates.Count
        );

    private static string Result(ImportCounts counts) =>
        string.Join(
            ' ',
            counts.Members,
            counts.Nodes,
            counts.Offices,
            counts.Minted,
            counts.Enterprises,
            counts.StaffNumbers,
            counts.Updated
        );

    private static int Number(string? text) => int.Parse(text ?? "0", CultureInfo.InvariantCulture);

    private static string Hash(Stream stream)
    {
        stream.Position = 0;
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }

    private sealed class Progress(ImportLines lines) : IProgress<RosterProgress>
    {
        public void Report(RosterProgress value) =>
            lines.Report("write", value.Total == 0 ? 1 : (double)value.Rows / value.Total);
    }
}

/// <summary>A file that an officer sends. <paramref name="Region"/>: region of minted numbers.</summary>
/// <param name="Actor">Null while the hub is set up: whoever has its link imports as the operator does.</param>
/// <param name="File">Seekable; stays the caller's.</param>
public sealed record ImportOrder(Actor? Actor, Stream File, int Region, TableChoices Choices)
{
    /// <summary>The session that sent it.</summary>
    public string? Session { get; init; }

    /// <summary>For the record.</summary>
    public string Who => Actor?.Member ?? RosterAct.Hub.Actor;
}
