using System.CommandLine;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Storage;

namespace Silo.Commands;

/// <summary><c>media to-bucket</c>, <c>media from-bucket</c> and <c>media check</c>; all of them also while hubs run.</summary>
internal static class MediaCommand
{
    private const int FilesALine = 100;

    public static Command Create(ServerSettings server)
    {
        var prune = new Option<bool>("--delete-unknown")
        {
            Description = "delete the objects that this hub does not know; only if no other hub uses the same prefix",
        };
        var download = new Option<bool>("--download")
        {
            Description = "read every object in the bucket, not only today's share",
        };
        var check = CommandServices.Create(
            "check",
            "name the uploads that are missing or damaged",
            server,
            async (parsed, services, cancellation) =>
            {
                var hasBucket = services.Settings<BucketOptions>().IsOn || parsed.GetValue(prune);
                using var open = hasBucket ? Open(services) : null;
                if (open is not null)
                {
                    await CheckAsync(open, parsed.GetValue(prune), Console.Out, cancellation);
                }

                return await new MediaRepair(services, Console.Out).CheckAsync(parsed.GetValue(download), cancellation);
            }
        );
        check.Options.Add(download);
        check.Options.Add(prune);
        return new Command("media", "check or repair media, or move them to or from the S3 bucket")
        {
            Move("to-bucket", "move the hub's media into the bucket; run it again to go on", server, back: false),
            Move("from-bucket", "move them back into the hub; run it again to go on", server, back: true),
            check,
            MediaRepair.Create(server),
        };
    }

    internal static async Task<int> MoveAsync(
        OpenBucket open,
        bool back,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        var move = new MediaMove(open.Database, open.Objects, ProcessClock.Current);
        var (files, bytes, failed) = (0, 0L, 0);
        try
        {
            await foreach (var moved in back ? move.BackAsync(cancellation) : move.ToBucketAsync(cancellation))
            {
                if (moved.Fault is not null)
                {
                    failed++;
                    await output.WriteLineAsync($"not moved: {moved.Sha256}: {moved.Fault}");
                    continue;
                }

                bytes += moved.Bytes;
                if (++files % FilesALine == 0)
                {
                    await output.WriteLineAsync($"{files} files, {BackupCommand.Megabytes(bytes)} …");
                }
            }

            await output.WriteLineAsync(
                $"moved {files} file(s), {BackupCommand.Megabytes(bytes)}, {(back ? "from" : "to")} {open.Place}; {failed} failed"
            );
            if (back && await move.SweepAsync(cancellation) is > 0 and var left)
            {
                await output.WriteLineAsync(
                    $"{left} object(s) stay in the bucket for now. While the settings S3:… stay, retention deletes those that neither an upload nor a backup needs"
                );
            }
        }
        catch (IOException fault)
        {
            throw new CommandException(
                fault is BucketException ? ExitCode.BucketAway : ExitCode.FileFault,
                $"{fault.Message}. {files} file(s) were moved and nothing is lost; run this again to go on",
                fault
            );
        }

        if (back && open.Bucket.Options.Uploads)
        {
            await output.WriteLineAsync(
                "new uploads still go to the bucket: set S3:Uploads=false, restart the hubs and run this again"
            );
        }

        if (!back && files > 0 && open.Database.Product != "sqlite")
        {
            await output.WriteLineAsync(
                "PostgreSQL uses the room again. To give it back to the disk, at a quiet time: vacuum full media_blob"
            );
        }

        return failed > 0 ? ExitCode.CheckFailed : ExitCode.Done;
    }

    internal static async Task<int> CheckAsync(
        OpenBucket open,
        bool deleteUnknown,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        var survey = await BucketSurvey.MakeAsync(
            open.Database,
            open.Bucket,
            ProcessClock.Current.GetUtcNow(),
            cancellation
        );
        await output.WriteLineAsync(
            $"{survey.Needed} media file(s) belong in {open.Place}; "
                + (survey.Missing.Count == 0 ? "all are there" : $"{survey.Missing.Count} upload(s) are MISSING:")
        );
        foreach (var (id, purpose, at, name) in survey.Missing)
        {
            await output.WriteLineAsync($"  {open.Bucket.Options.Folder}{name}: {id}, {purpose}, of {at:u}");
        }

        if (deleteUnknown)
        {
            await survey.DeleteStraysAsync(open.Objects, cancellation);
            await output.WriteLineAsync($"deleted {survey.Strays.Count} unknown object(s)");
        }
        else if (survey.Strays.Count > 0)
        {
            await output.WriteLineAsync(
                $"{survey.Strays.Count} object(s) are unknown to this hub, so retention never deletes them. If it is the only hub that uses this prefix: hub media check --delete-unknown"
            );
        }

        return survey.Missing.Count > 0 ? ExitCode.CheckFailed : ExitCode.Done;
    }

    private static Command Move(string name, string description, ServerSettings server, bool back) =>
        CommandServices.Create(name, description, server, async (_, services, cancellation) =>
        {
            using var open = Open(services);
            return await MoveAsync(open, back, Console.Out, cancellation);
        });

    private static OpenBucket Open(IServiceProvider services) =>
        services.Settings<BucketOptions>() is { IsOn: true } options
            ? new OpenBucket(services.GetRequiredService<HubDatabase>(), options)
            : throw new CommandException(
                ExitCode.BadOption,
                "no bucket is set: give this command the hub's S3:Endpoint, S3:Bucket, S3:KeyId and S3:Secret"
            );
}

/// <summary>The bucket of a database, for a command that runs no hub.</summary>
internal sealed class OpenBucket(HubDatabase database, BucketOptions options) : IDisposable
{
    public HubDatabase Database => database;

    public Bucket Bucket { get; } = new(Options.Create(options), ProcessClock.Current);

    public BucketBlobs Objects => new(database, Bucket, new RestoreHold(database), ProcessClock.Current);

    public string Place => $"the bucket {options.Bucket}/{options.Folder}";

    public void Dispose() => Bucket.Dispose();
}
