using System.Diagnostics;
using System.Globalization;
using Demo.Seed;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Silo.Commands;

namespace Silo.Import;

/// <summary>
/// One import: read, check everything, then write in one transaction. A roster with any problem changes nothing; nor
/// does a fault at any step. Counts go to <paramref name="output"/>, progress, the preview and problems to <paramref name="error"/>.
/// </summary>
internal sealed class RosterImport(ImportRequest request, TextWriter output, TextWriter error)
{
    public async Task<int> RunAsync(CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        using var stream = OpenFile();
        using var file = Read(stream);
        if (RosterCheck.TooLong(file, request.Choices) is { } refused)
        {
            return Refuse(refused);
        }
        if (request.DryRun)
        {
            await using var copy = await ReadingCopy.OpenAsync(
                DataOptions.Storage(request.Data, request.Database),
                cancellation
            );
            return await ImportAsync(file, copy.Database, clock, cancellation);
        }
        await using var database = await HubDatabase.OpenAsync(
            DataOptions.Storage(DataOptions.Writable(request.Data), request.Database),
            cancellation
        );
        await DemoTenant.RecogniseAsync(database, database.Folder);
        return await ImportAsync(file, database, clock, cancellation);
    }

    private async Task<int> ImportAsync(
        TableFile file,
        HubDatabase database,
        Stopwatch clock,
        CancellationToken cancellation
    )
    {
        var stored = await new StoredRosterReader(database, ProcessClock.Current).ReadAsync(cancellation);
        var verdict = Check(file, stored);
        new PreviewText(verdict.Preview, request.Chinese).Reading().ToList().ForEach(error.WriteLine);
        if (verdict.Preview.Notes.Any(static it => it.Kind == "former"))
        {
            error.WriteLine(
                request.Chinese
                    ? "hub: 用 --with-former 可以一并导入已离开的人"
                    : "hub: --with-former also takes those who have left"
            );
        }
        if (verdict.Plan is not { } plan)
        {
            return Refuse(verdict);
        }
        if (UnknownKept(verdict.Preview) is { } heading)
        {
            throw new CommandException(ExitCode.BadOption, $"--keep: {request.File} has no column {heading}");
        }
        var ending = await DemoEnding.OfAsync(new PrintedAccounts(database), plan, importer: null, session: null);
        if (ending is not null)
        {
            error.WriteLine(
                request.Chinese
                    ? "hub: 注意：这是演示数据。导入名册后，一键登录和打印出的演示账号将永久关闭，只有最高一级的书记会得到新密码"
                    : "hub: warning: this is a demo. Importing people switches its one-tap sign-in and printed accounts off for good; only the highest secretary gets a new password"
            );
        }
        if (request.DryRun)
        {
            output.WriteLine($"checked ({file.Form}), nothing changed: {Counts(plan, verdict)}");
            await InChargeWarning.ShowAsync(database, plan, error, request.Chinese);
            return Finish(verdict.Preview);
        }
        using var progress = ImportProgress.Start(error);
        using (
            var codes = request.Codes is { } chosen
                ? InitialCodes.Create(chosen)
                : InitialCodes.CreateIn(database.Folder, ProcessClock.Current.GetLocalNow())
        )
        {
            await new RosterWriter(database, ProcessClock.Current).ImportAsync(
                codes.Issue(plan, share => progress.Report("codes", share)),
                RosterAct.Hub with
                {
                    Alongside =
                    [
                        .. ending?.Statements ?? [],
                        .. plan.Members.Count > 0 ? SetupLinks.End(ProcessClock.Current.Now()) : [],
                    ],
                },
                progress,
                cancellation
            );
            progress.Dispose();
            codes.Keep();
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"imported ({file.Form}) in {clock.Elapsed.TotalSeconds:F1} s: {Counts(plan, verdict)}"
                )
            );
            output.WriteLine($"first sign-in codes: {codes.Path}");
            if (ending?.SignIn is { } signIn)
            {
                output.WriteLine($"the demo's accounts are off; sign in as {signIn.Number} with {signIn.Password}");
            }
            await InChargeWarning.ShowAsync(database, plan, error, request.Chinese);
        }
        return Finish(verdict.Preview);
    }

    private int Finish(TablePreview preview)
    {
        var held = (preview.Doubts ?? [])
            .Where(static it => it.Taken == false)
            .DistinctBy(static it => (it.Sheet, it.Line))
            .Count();
        if (held == 0)
        {
            return ExitCode.Done;
        }

        error.WriteLine(
            request.Chinese
                ? $"hub: 有 {held} 行存疑，不予导入。确认无误的行，请用 --take 指定"
                : $"hub: {held} doubtful line(s) left out; --take names those that are right"
        );
        return ExitCode.LinesHeldBack;
    }

    private RosterVerdict Check(TableFile file, StoredRoster stored)
    {
        var options = RosterOptions.Now(request.Region) with
        {
            Choices = request.Choices with { Under = Under(stored) },
        };
        if (
            request.Choices.Sheets.FirstOrDefault(it => !file.Tables.Any(table => table.Sheet == it.Sheet)) is
            { } unknown
        )
        {
            throw new CommandException(ExitCode.BadOption, $"{request.File} has no sheet {unknown.Sheet}");
        }

        using var progress = ImportProgress.Start(error);
        return RosterCheck.Run(file, stored, options, share => progress.Report("check", share));
    }

    private string? UnknownKept(TablePreview preview)
    {
        var headings = preview
            .Sheets.SelectMany(static it => it.Columns)
            .Select(static it => TableText.Squeeze(it.Heading))
            .ToList();
        return request
            .Choices.Columns.Where(static it => it.Field == RosterColumn.Kept.Id)
            .Select(static it => it.Heading!)
            .FirstOrDefault(it =>
                !headings.Exists(heading => heading.EndsWith(TableText.Squeeze(it), StringComparison.Ordinal))
            );
    }

    private string? Under(StoredRoster stored) =>
        request.Into is not { } name
            ? null
            : stored.Find(name) switch
            {
                [var only] => only.Id,
                [] => throw new CommandException(
                    ExitCode.BadOption,
                    $"--into: the hub has no organisation {name}; create it in the browser first"
                ),
                var several => throw new CommandException(
                    ExitCode.BadOption,
                    $"--into: several organisations have this name: {string.Join("; ", several.Select(static it => it.Path))}"
                ),
            };

    private FileStream OpenFile()
    {
        try
        {
            var file = new FileInfo(request.File);
            if (file is { Exists: true, Length: > TableFile.MaxBytes })
            {
                throw new CommandException(
                    ExitCode.FileFault,
                    $"{request.File} is larger than {TableFile.MaxBytes >> 20} MB"
                );
            }
            return file.OpenRead();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(ExitCode.FileFault, $"{request.File} cannot be read", fault);
        }
    }

    private TableFile Read(FileStream stream)
    {
        try
        {
            return TableFile.Open(stream);
        }
        catch (TableException fault)
        {
            throw new CommandException(
                ExitCode.FileFault,
                $"{request.File}: {(request.Chinese ? fault.Problem.Zh : fault.Problem.En)}"
            );
        }
        catch (IOException fault)
        {
            throw new CommandException(ExitCode.FileFault, $"{request.File} cannot be read", fault);
        }
    }

    private int Refuse(RosterVerdict verdict)
    {
        new PreviewText(verdict.Preview, request.Chinese).Problems().ToList().ForEach(error.WriteLine);
        if (verdict.Problems.Any(static it => it.Kind is "place-unknown" or "path-unclear" or "path-root"))
        {
            error.WriteLine(
                request.Chinese
                    ? "hub: 用 --into 指定要导入到的组织。还没有任何组织时，请先在浏览器里完成设置，或在名册里写出完整路径"
                    : "hub: --into names the organisation to import into. An empty hub needs the set-up in the browser first, or whole paths in the roster"
            );
        }

        if (
            verdict.Problems.Any(static it =>
                it.Kind is "headings" or "column-missing" or "column-doubled" or "path-other"
            )
        )
        {
            error.WriteLine(
                request.Chinese
                    ? "hub: 用 --column 表头=字段 指定某一列是什么"
                    : "hub: --column HEADING=FIELD says what a column is"
            );
        }

        if (verdict.Problems.Any(static it => it.Kind == "category-unclear"))
        {
            error.WriteLine(
                request.Chinese
                    ? "hub: 用 --category 指定没有写类别的人按什么导入，例如 --category 入党申请人"
                    : "hub: --category says what people without a category are, as in --category 入党申请人"
            );
        }

        var count = verdict.Problems.Count;
        error.WriteLine(
            request.Chinese
                ? $"hub: 共 {count} 处问题，没有导入任何内容"
                : $"hub: {count} problem(s); nothing was imported"
        );
        return ExitCode.RosterProblems;
    }

    private static string Counts(RosterPlan plan, RosterVerdict verdict) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{plan.Members.Count} members, {plan.Nodes.Count} new organisations, {plan.Offices.Count} posts, {plan.Enterprises.Count} enterprises, {verdict.Minted} numbers minted"
        )
        + (
            plan.StaffNumbers == 0
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $", 工号 for {plan.StaffNumbers} people on the roster")
        )
        + (
            plan.Updates.Count == 0
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $", {plan.Updates.Count} people updated")
        );
}
