using Modules.Admin;
using Platform.Core;

namespace Silo.Check;

/// <summary>Holds this machine's clock against the audit and against other servers.</summary>
internal static class ClockCheck
{
    /// <summary>Codes of a second factor last 30 s, and payment providers refuse calls that are 5 min off.</summary>
    private static readonly TimeSpan ClockOff = TimeSpan.FromSeconds(5),
        ClockWrong = TimeSpan.FromSeconds(30);

    private static readonly Bilingual Database = new("数据库", "the database");

    /// <param name="aheadOfDatabase">Null without a database server.</param>
    public static Finding Run(
        DateTimeOffset now,
        DateTimeOffset? lastEntry,
        TimeSpan? aheadOfDatabase,
        IReadOnlyList<(Bilingual Other, TimeSpan Ahead)> providers,
        bool isInCluster
    )
    {
        Bilingual subject = new("时钟", "clock"),
            advice =
                new(
                    "请用 NTP 校准两边的时钟（timedatectl set-ntp true）",
                    "keep both clocks right with NTP (timedatectl set-ntp true)"
                );
        if (lastEntry - now > ClockWrong)
        {
            return Finding.Fail(
                subject,
                new(
                    $"本机时间是 {now:u}，但 Hub 已有 {lastEntry:u} 的记录",
                    $"it says {now:u}, but the hub has been at {lastEntry:u} already"
                ),
                new("请用 NTP 校准（timedatectl set-ntp true）", "set it right with NTP (timedatectl set-ntp true)")
            );
        }

        var others = aheadOfDatabase is { } known ? [(Database, known), .. providers] : providers;
        if (others.Count == 0)
        {
            return Finding.Ok(
                subject,
                new(
                    $"本机时间是 {now:u}；没有其他服务器可供比对",
                    $"it says {now:u}; there is no other server to compare it with"
                )
            );
        }

        var (other, ahead) = others.MaxBy(static it => it.Ahead.Duration());
        var limit = ClockOff;
        // Providers tell whole seconds only, and a cluster does not depend on their clocks.
        if (isInCluster && ahead.Duration() <= ClockWrong && aheadOfDatabase?.Duration() > ClockWatch.MaxDifference)
        {
            (other, ahead, limit) = (Database, aheadOfDatabase.Value, ClockWatch.MaxDifference);
        }

        Bilingual state = new(
            $"比{other.Zh}的时钟{(ahead > TimeSpan.Zero ? "快" : "慢")} {ahead.Duration().TotalSeconds:F0} 秒",
            $"it is {ahead.Duration().TotalSeconds:F0} s {(ahead > TimeSpan.Zero ? "ahead of" : "behind")} that of {other.En}"
        );
        return ahead.Duration() > ClockWrong ? Finding.Fail(subject, state, advice)
            : ahead.Duration() > limit ? Finding.Warn(subject, state, advice)
            : Finding.Ok(
                subject,
                new(
                    $"与{string.Join("、", others.Select(static it => it.Other.Zh).Distinct())}的时钟一致",
                    $"it agrees with that of {string.Join(", ", others.Select(static it => it.Other.En).Distinct())}"
                )
            );
    }
}
