using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>数据保管: the top secretary saves the backup key and releases deletions. The set-up saves the key in the same way.</summary>
[Tags("Backups")]
[OpenToUnconfirmed]
internal sealed class SafekeepingRoutes : IRoutes
{
    /// <summary>What the audit calls whoever sets the hub up.</summary>
    private const string SetupActor = "hub";

    public void Map(IEndpointRouteBuilder api)
    {
        var setup = SetupRoutes.MapLinked(api);
        setup.MapLazyGet("/backup-key", static async (BackupKeys keys, CancellationToken cancellation) =>
            Answers.Ok(new BackupKeyState(await keys.IsSaved(cancellation)))
        );
        setup.MapLazyPost("/backup-key/download", static (BackupKeys keys, TimeProvider clock) =>
            Download(SetupActor, keys, clock)
        );
        setup.MapLazyPost("/backup-key/confirm", static (BackupKeyCopy copy, BackupKeys keys, TimeProvider clock) =>
            Confirm(SetupActor, copy, keys, clock)
        );

        api.MapLazyGet("/safekeeping", Read);
        api.MapLazyPost("/safekeeping/backup-key/download", DownloadAsSecretary);
        api.MapLazyPost("/safekeeping/backup-key/confirm", ConfirmAsSecretary);
        api.MapLazyPost("/safekeeping/clock", ConfirmClock);
        api.MapLazyPost("/safekeeping/deletions", Release);
    }

    private static async Task<Answer<SafekeepingView>> Read(
        Acting acting,
        Safekeeping safekeeping,
        TimeProvider clock,
        CancellationToken cancellation
    ) => Rights.AuthorizePolicy(acting) is { } refusal ? refusal : await safekeeping.Read(clock.Now(), cancellation);

    private static async Task<Answer<BackupKeyCopy>> DownloadAsSecretary(
        Acting acting,
        Safekeeping safekeeping,
        BackupKeys keys,
        TimeProvider clock
    ) =>
        await safekeeping.AuthorizeForKey(acting) is { } refusal
            ? refusal
            : await Download(acting.Actor.Member, keys, clock);

    private static async Task<Answer> ConfirmAsSecretary(
        BackupKeyCopy copy,
        Acting acting,
        BackupKeys keys,
        TimeProvider clock
    ) =>
        Rights.AuthorizePolicy(acting) is { } refusal
            ? Answers.Done(refusal)
            : await Confirm(acting.Actor.Member, copy, keys, clock);

    private static async Task<Answer<BackupKeyCopy>> Download(string actor, BackupKeys keys, TimeProvider clock) =>
        new BackupKeyCopy((await keys.HandOut(actor, clock.Now(), default))?.Text());

    private static async Task<Answer> Confirm(string actor, BackupKeyCopy copy, BackupKeys keys, TimeProvider clock) =>
        Answers.Done(await keys.ConfirmSaved(BackupKey.Parse(copy.Secret ?? ""), actor, clock.Now(), default));

    private static async Task<Answer> ConfirmClock(Acting acting, ClockGuard guard)
    {
        var refusal = Rights.AuthorizePolicy(acting);
        if (refusal is null)
        {
            await guard.Confirm(acting.Actor.Member);
        }

        return Answers.Done(refusal);
    }

    private static async Task<Answer> Release(
        ConfirmRetention request,
        Acting acting,
        IRetentionHolds holds,
        TimeProvider clock
    ) => Answers.Done(Rights.AuthorizePolicy(acting) ?? await holds.Confirm(acting.Actor.Member, request, clock.Now()));
}

internal sealed record BackupKeyState(bool IsSaved);
