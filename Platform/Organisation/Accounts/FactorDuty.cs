namespace Platform.Organisation;

/// <summary>
/// Officers who are responsible for many members must have a second factor. Their 14 days begin when the hub first sees that,
/// so neither an upgrade nor a new policy shuts anybody out at once.
/// </summary>
public sealed class FactorDuty(
    HubDatabase database,
    CommandRunner commands,
    MessagePolicies policies,
    TimeProvider clock
) : IFeature, IJob
{
    public static readonly TimeSpan Grace = TimeSpan.FromDays(14);

    public JobInfo Info { get; } =
        new("second-factor", "检查谁须开启两步验证", "Check who needs a second factor")
        {
            Every = TimeSpan.FromHours(1),
            StartsAfter = TimeSpan.FromMinutes(5),
        };

    /// <summary>In the demo, whose passwords are for everybody.</summary>
    public bool IsOff { get; set; }

    public ValueTask<bool> IsEnabled() => ValueTask.FromResult(!IsOff);

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Sweep();

    internal async Task Sweep()
    {
        var (now, over) = (clock.Now(), (await policies.Now()).FactorOver);
        var sizes = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (
            var (path, members) in await database.Query<(string, long)>(
                $"select n.path, m.members from (select node, count(*) as members from member group by node) m join node n on n.id = m.node"
            )
        )
        {
            foreach (var node in path.Split('/', StringSplitOptions.RemoveEmptyEntries))
            {
                sizes[node] = sizes.GetValueOrDefault(node) + members;
            }
        }

        string[] large = [.. sizes.Where(it => it.Value > over).Select(static it => it.Key)];
        string[] roles =
        [
            .. Enum.GetValues<Role>()
                .Where(static role => Rights.IsOfficer(role) || role == Role.Clerk)
                .Select(static role => role.ToString()),
        ];
        var officers = await database.Query<string>(
            $"select distinct member from office where node in {large} and role in {roles} and ended_at is null"
        );
        var bound = await database.Query<string>($"select member from factor_duty");
        var changes = new Changes();
        foreach (var member in bound.Except(officers))
        {
            changes.May($"delete from factor_duty where member = {member}");
        }

        foreach (var member in officers.Except(bound))
        {
            changes.May(
                $"insert into factor_duty (member, due_at) values ({member}, {now + Grace}) on conflict do nothing"
            );
            if (
                await database.First<string>(
                    $"select m.id from member m where m.id = {member} and not {SecondFactors.Has($"m.id")}"
                )
                is not null
            )
            {
                changes.May(new Notification(member, Urgency.Soon, now, FactorNoticeTarget.Kind).Line);
            }
        }

        if (changes.Writes.Count > 0)
        {
            await commands.Run(changes);
        }
    }
}
