using Grains.Tests.Core;
using Grains.Tests.Registry;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Notifications;

public sealed class SqliteNoticeTests(SqliteGrains hub) : NoticeSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresNoticeTests(PostgresGrains hub) : NoticeSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Who is told of what, at which moment, and how it is read back by who was offline.</summary>
public abstract class NoticeSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    private TermNoticeSource Notices => new(hub.Database);

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Opening_a_census_tells_the_officers_of_its_scope_and_who_was_offline_reads_it_back_while_it_runs()
    {
        var beside = await _people.Scene.NodeAsync(_people.Root, Scene.Id("支部"));
        var stranger = await _people.Scene.MemberAsync(beside);
        await _people.Scene.OfficeAsync(stranger, beside, Role.Secretary);
        var (officer, above, other, member) = (
            await Node.UpAsync(hub.Grains, _people.Officer.Member),
            await Node.UpAsync(hub.Grains, _people.Above.Member),
            await Node.UpAsync(hub.Grains, stranger.Id),
            await Node.UpAsync(hub.Grains, _people.Member.Member)
        );
        var census = Town.NewId("c-");
        var censuses = hub.Services.GetRequiredService<CensusService>();
        var node = (await hub.Services.GetRequiredService<IOrganisationStore>().Node(_people.Branch.Id, default))!;
        Assert.Null(
            await censuses.Open(
                _people.Officer,
                node,
                new OpenCensus(census, node.Id, "摸排", hub.Clock.GetUtcNow().AddDays(3).ToUnixTimeMilliseconds())
            )
        );
        Assert.Equal(new Notice("census", census), (await officer.NextAsync()).Notice);
        foreach (var observer in new[] { above, other, member })
        {
            await observer.HeardNothingAsync();
        }

        var read = Assert.Single(await WaitsAsync(_people.Officer, WorkItemKind.Census));
        Assert.Equal((census, "摸排"), (read.Id, read.Title));
        foreach (var outside in new[] { _people.Above, await _people.ActorAsync(stranger.Id), _people.Member })
        {
            Assert.Empty(await WaitsAsync(outside, WorkItemKind.Census));
        }

        hub.Clock.Advance(TimeSpan.FromDays(4));
        Assert.Empty(await WaitsAsync(_people.Officer, WorkItemKind.Census));
    }

    [Theory]
    [InlineData(Role.Secretary)]
    [InlineData(Role.Finance)]
    public async Task A_term_that_runs_out_is_told_at_its_moment_to_who_held_it_and_to_who_appoints_and_stays_on_record_once(
        Role role
    )
    {
        var holder = _people.Member.Member;
        var until = hub.Clock.GetUtcNow().AddYears(3);
        Assert.Null(
            await hub
                .Services.GetRequiredService<OfficeService>()
                .Appoint(_people.Above, _people.Branch.Id, new Appoint(People.Request(), holder, role, 3, "届中调整"))
        );
        hub.Clock.Advance(until - hub.Clock.GetUtcNow() - TimeSpan.FromSeconds(2));
        await WakeAsync<OfficeService>();
        Assert.Empty(await Notices.Terms(holder, DateTimeOffset.UnixEpoch));

        var (own, officer, above) = (
            await Node.UpAsync(hub.Grains, holder),
            await Node.UpAsync(hub.Grains, _people.Officer.Member),
            await Node.UpAsync(hub.Grains, _people.Above.Member)
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(4));
        await WakeAsync<OfficeService>();
        Assert.Equal(new Notice(NoticeKinds.Me, holder), (await own.NextAsync()).Notice);
        // Posts of work are the branch's own to fill, the committee's are filled from above.
        var (appoints, looksOn) = role == Role.Finance ? (officer, above) : (above, officer);
        Assert.Equal(new Notice(NoticeKinds.Offices, _people.Branch.Id), (await appoints.NextAsync()).Notice);
        await looksOn.HeardNothingAsync();

        var since = hub.Clock.GetUtcNow().AddDays(-1);
        var term = Assert.Single(await Notices.Terms(holder, since));
        Assert.Equal((role, _people.Branch.Id), (term.Role, term.Node));
        var (fills, leaves) =
            role == Role.Finance ? (_people.Officer, _people.Member) : (_people.Above, _people.Officer);
        var vacant = Assert.Single(await WaitsAsync(fills, WorkItemKind.Term));
        Assert.Equal((_people.Branch.Id, term.Until), (vacant.Id, vacant.Due));
        Assert.Empty(await WaitsAsync(leaves, WorkItemKind.Term));
        await WakeAsync<OfficeService>();
        await own.HeardNothingAsync();
        Assert.Equal(
            1,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action = 'office.expired' and subject = @holder",
                new { holder }
            )
        );
    }

    [Theory]
    [InlineData(CorrectionField.Phone, "13900000001")]
    [InlineData(CorrectionField.Category, "Probationary")]
    public async Task A_correction_that_nobody_answered_for_seven_days_is_brought_to_mind_once_to_those_who_decide(
        CorrectionField field,
        string wanted
    )
    {
        var id = await FileAsync(field, wanted);
        hub.Clock.Advance(TimeSpan.FromDays(7) - TimeSpan.FromMinutes(1));
        await WakeAsync<CorrectionService>();

        var (own, officer, above) = (
            await Node.UpAsync(hub.Grains, _people.Member.Member),
            await Node.UpAsync(hub.Grains, _people.Officer.Member),
            await Node.UpAsync(hub.Grains, _people.Above.Member)
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(90));
        await WakeAsync<CorrectionService>();
        // A vote hangs on the category: that is decided above the branch.
        var (decides, looksOn) = field == CorrectionField.Category ? (above, officer) : (officer, above);
        Assert.Equal(new Notice("correction", id), (await decides.NextAsync()).Notice);
        await looksOn.HeardNothingAsync();
        await own.HeardNothingAsync();
        Assert.Equal(
            id,
            Assert
                .Single(
                    await WaitsAsync(
                        field == CorrectionField.Category ? _people.Above : _people.Officer,
                        WorkItemKind.Correction
                    )
                )
                .Id
        );
        Assert.Empty(await WaitsAsync(_people.Member, WorkItemKind.Correction));

        hub.Clock.Advance(TimeSpan.FromDays(30));
        await WakeAsync<CorrectionService>();
        Assert.Equal(
            1,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action = 'correction.remind' and detail like @Id",
                new { Id = id + "%" }
            )
        );
        Assert.Null(
            (await Corrections.Withdraw(_people.Member.Member, id, new WithdrawCorrection(People.Request()))).Refusal
        );
        Assert.Empty(await WaitsAsync(_people.Above, WorkItemKind.Correction));
    }

    [Fact]
    public async Task An_answered_correction_is_left_in_peace()
    {
        var id = await FileAsync(CorrectionField.Phone, "13900000002");
        Assert.Null(
            (
                await Corrections.Decide(_people.Officer, id, new DecideCorrection(People.Request(), Apply: true, null))
            ).Refusal
        );
        hub.Clock.Advance(TimeSpan.FromDays(8));
        await WakeAsync<CorrectionService>();
        Assert.Equal(
            0,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where action = 'correction.remind' and detail like @Id",
                new { Id = id + "%" }
            )
        );
    }

    /// <summary>What the officer's desk shows of the kind.</summary>
    private async Task<WorkItem[]> WaitsAsync(Actor officer, WorkItemKind kind) =>
        [
            .. (
                await Task.WhenAll(
                    hub.Services.GetServices<IWorklistSource>()
                        .Select(desk => desk.GetWorkItems(officer, hub.Clock.GetUtcNow(), default))
                )
            )
                .SelectMany(static it => it)
                .Where(it => it.Kind == kind),
        ];

    private CorrectionService Corrections => hub.Services.GetRequiredService<CorrectionService>();

    private async Task<string> FileAsync(CorrectionField field, string wanted)
    {
        var (refusal, id) = await Corrections.File(
            _people.Member.Member,
            new FileCorrection(People.Request(), field, wanted, "写错了")
        );
        Assert.Null(refusal);
        return id;
    }

    // As the clock does; what other tests left is woken too, which harms nobody.
    private Task WakeAsync<TSource>() =>
        hub
            .Services.GetServices<IJob>()
            .Single(static source => source is TSource)
            .Run(hub.Grains, hub.Clock.GetUtcNow(), default);
}
