using System.Reflection;
using Grains.Tests.Support;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Modules;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Cases;

public sealed class SqliteDisclosureTests(SqliteFixture fixture)
    : DisclosureSuite(fixture),
        IClassFixture<SqliteFixture>;

public sealed class PostgresDisclosureTests(PostgresFixture fixture)
    : DisclosureSuite(fixture),
        IClassFixture<PostgresFixture>;

/// <summary>
/// /集团/机关/人事, with 财务 beside 人事 and 工厂 beside 机关. No silo runs: a call of any grain, which Orleans would count, fails
/// the test.
/// </summary>
public abstract partial class DisclosureSuite(DatabaseFixture fixture) : IAsyncLifetime
{
    private const string Passphrase = "lantern walnut harbour";
    private const string Said = "十一月的主题党日没有去成，租车和餐费却照样报销了";
    private static int _roots = 900;

    // Monday, 10:20 in Beijing.
    private readonly FakeClock _clock = new(new DateTimeOffset(2026, 11, 2, 2, 20, 0, TimeSpan.Zero));
    private ServiceProvider _services = null!;
    private RosterNode _group = null!,
        _organs = null!,
        _personnel = null!,
        _finance = null!,
        _factory = null!;
    private RosterMember _accused = null!,
        _groupReader = null!,
        _organsReader = null!;

    private HubDatabase Database => fixture.Database;

    private DisclosureBox Box => Get<DisclosureBox>();

    private DisclosureHandling Desk => Get<DisclosureHandling>();

    public async Task InitializeAsync()
    {
        _services = new ServiceCollection()
            .AddSingleton<TimeProvider>(_clock)
            .AddSingleton(DispatchProxy.Create<IGrainFactory, HubServices.NoGrains>())
            .AddSingleton<IConfiguration>(new ConfigurationBuilder().Build())
            .AddLogging()
            .Configure<PasswordHasherOptions>(static it => it.IterationCount = 10)
            .AddHubStorage(Database)
            .AddHubGrains()
            .BuildServiceProvider();
        await Database.Execute($"update disclosure_round set next = 0");
        foreach (
            var table in new[]
            {
                "disclosure",
                "disclosure_key",
                "disclosure_picture",
                "disclosure_quarter",
                "disclosure_policy",
            }
        )
        {
            await Database.Execute($"delete from {Sql.Names(table)}");
        }

        // Of several roots the first by its path counts, and that is to be this test's.
        var root = $"b-{Interlocked.Decrement(ref _roots)}";
        _group = new RosterNode(root, null, NodeKind.Committee, "集团", $"/{root}/");
        (_organs, _factory) = (Node(_group, "机关"), Node(_group, "工厂"));
        (_personnel, _finance) = (Node(_organs, "人事"), Node(_organs, "财务"));
        await WriteAsync(RosterPlan.Empty with { Nodes = [_group, _organs, _factory, _personnel, _finance] });
        _accused = await OfficerAsync("贾正经", _personnel, _personnel, Role.Secretary);
        _groupReader = await ReaderAsync("纪一", _factory, _group);
        _organsReader = await ReaderAsync("纪二", _finance, _organs);
    }

    public async Task DisposeAsync() => await _services.DisposeAsync();

    [Fact]
    public async Task A_report_about_the_secretary_of_人事_who_also_sits_on_the_committee_of_机关_goes_to_the_one_reader_of_集团_from_outside()
    {
        await PostAsync(_accused, _organs, Role.CommitteeMember);
        var fromPersonnel = await ReaderAsync("纪三", _personnel, _group);
        await FileAsync();

        Assert.Equal("集团", Assert.Single((await ListAsync(_groupReader)).Own).Desk);
        await SeesNothingAsync(fromPersonnel, _organsReader);
    }

    [Theory]
    [InlineData("贾正经书记")]
    [InlineData(" 賈 正經 ")]
    [InlineData("王五、贾正经")]
    [InlineData("党委书记贾正经")]
    [InlineData("贾正经和王五")]
    public async Task A_name_bars_however_it_is_typed(string typed)
    {
        await PostAsync(_accused, _organs, Role.Finance);
        await FileAsync(names: [typed]);
        await SeesNothingAsync(_organsReader);
    }

    [Theory]
    [InlineData("贾书记")]
    [InlineData("人事处贾主任")]
    [InlineData("老贾")]
    [InlineData("賈處長")]
    [InlineData("贾某")]
    [InlineData("正经书记")]
    [InlineData("书记")]
    [InlineData("人事党支部书记")]
    public async Task A_surname_with_a_title_bars_as_the_name_does(string typed)
    {
        await PostAsync(_accused, _organs, Role.Finance);
        await FileAsync(names: [typed]);
        await SeesNothingAsync(_organsReader);
        Assert.Single((await ListAsync(_groupReader)).Own);
    }

    [Fact]
    public async Task A_reader_who_is_named_behind_a_title_reads_nothing()
    {
        var colleague = await ReaderAsync("严三", _finance, _organs);
        await FileAsync(names: ["纪检委员严三"]);

        await SeesNothingAsync(colleague, _organsReader);
        Assert.Single((await ListAsync(_groupReader)).Own);
    }

    [Fact]
    public async Task SQLites_log_does_not_keep_a_waiting_report_between_what_came_before_and_after_it()
    {
        Assert.Null(await SendAsync(Code(), _personnel.Id, ["贾正经"]));
        await Get<DisclosureRounds>().Tick();

        Assert.Equal(
            0,
            new FileInfo(Path.Combine(fixture.Options.Data, "hub.db-wal")) is { Exists: true } log ? log.Length : 0
        );
    }

    [Fact]
    public async Task A_common_surname_at_the_root_leads_to_12388_only_where_its_bearer_may_be_the_accused()
    {
        await OfficerAsync("贾宣传", _factory, _group, Role.Publicity);
        await OfficerAsync("甄宣传", _factory, _group, Role.Publicity);
        await WriteAsync(RosterPlan.Empty with { Members = [Scene.Person(_finance.Id, "甄出纳")] });

        Assert.Null(await SendAsync(Code(), _personnel.Id, ["贾书记", "老贾", "甄书记"]));
        Assert.Null(await SendAsync(Code(), _finance.Id, ["甄主任"]));
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), _personnel.Id, ["甄主任"]));
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), _finance.Id, ["甄委员"]));
    }

    [Fact]
    public async Task A_reader_whose_surname_and_title_stand_in_the_text_does_not_read_it()
    {
        var colleague = await ReaderAsync("严三", _finance, _organs);
        Assert.Null(
            await Box.File(
                Code(),
                new FileDisclosure(null, _personnel.Id, "某单位", ["贾正经"], $"{Said}严委员和纪书记都知道。", "", "")
            )
        );
        _clock.Advance(TimeSpan.FromHours(1));

        await SeesNothingAsync(colleague);
        Assert.Single((await ListAsync(_organsReader)).Own);
    }

    /// <summary>ADR 19 and SECURITY.md list these columns. A new one has to be weighed there first.</summary>
    [Fact]
    public async Task A_copy_of_the_database_shows_of_a_report_only_what_is_documented()
    {
        await FileAsync();
        Sql tables =
            $"select * from disclosure d join disclosure_key k on k.disclosure = d.id left join disclosure_picture p on p.disclosure = d.id";

        Assert.Equal(
            "id desk quarter arrived waiting unread due destroy_on receipt_seal file disclosure member node home wrapped seal".Split(
                ' '
            ),
            ((IDictionary<string, object>)(await Database.First<object>(tables))!).Keys.Distinct()
        );
        Assert.Empty(
            await Database.Query<string>(
                $"select id from disclosure where desk = {_personnel.Id} union select member from disclosure_key where home = {_personnel.Id}"
            )
        );
    }

    [Fact]
    public async Task A_reader_whose_name_stands_in_the_text_does_not_read_it()
    {
        Assert.Null(
            await Box.File(
                Code(),
                new FileDisclosure(null, _personnel.Id, "某单位", ["贾正经"], $"{Said}纪 二也收了钱。", "", "")
            )
        );
        _clock.Advance(TimeSpan.FromHours(1));

        await SeesNothingAsync(_organsReader);
        Assert.Equal("集团", Assert.Single((await ListAsync(_groupReader)).Own).Desk);
    }

    [Fact]
    public async Task A_reader_loses_a_report_at_the_hour_of_an_addition_that_names_them()
    {
        var code = Code();
        await FileAsync(code: code);
        Assert.Null(await Box.Add(code, new(code, "r-1", "纪二也收了钱。")));
        Assert.Single((await ListAsync(_organsReader)).Own);

        _clock.Advance(TimeSpan.FromHours(1));

        Assert.Empty((await ListAsync(_organsReader)).Own);
        Assert.Equal("集团", Assert.Single((await ListAsync(_groupReader)).Own).Desk);
    }

    [Fact]
    public async Task The_nearest_desk_reads_and_the_desk_above_reads_only_who_opened_what()
    {
        var id = await FileAsync();
        Assert.Equal(Said, (await OpenAsync(_organsReader, id)).Texts[0].Text);
        using var reading = await UnlockAsync(_organsReader);
        Assert.Contains((await Desk.Look(reading, id, "贾正经")).Item2!, static it => it.Branch == "人事");
        Assert.Equal(CommonRefusals.NotFound, (await Desk.Look(reading, id, "纪一")).Item1);

        var above = await ListAsync(_groupReader);
        Assert.Empty(above.Own);
        Assert.Equal(
            [(DeskAct.Open, "纪二", null), (DeskAct.Look, "纪二", "贾正经")],
            above.Below[0].Register!.Select(static it => (it.Act, it.Reader, it.About))
        );
        using var overseeing = await UnlockAsync(_groupReader);
        Assert.Equal(CommonRefusals.NotFound, (await Desk.Open(overseeing, id)).Item1);
        Assert.Empty(await WaitsAsync(_groupReader));
    }

    [Fact]
    public async Task Without_a_reader_up_to_the_root_nothing_is_stored_and_no_secretary_stands_in()
    {
        var secretary = await OfficerAsync("甄书记", _factory, _group, Role.Secretary);
        await Get<ReaderKeys>().Set(secretary.Id, "s", Passphrase, null, false);
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), _personnel.Id, ["纪一", "纪二"]));
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), _personnel.Id, ["甄书记"]));
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), _group.Id, []));
        Assert.Equal(DisclosureRefusals.NoReader, await SendAsync(Code(), null, ["甄书记"]));
        Assert.Contains("12388", DisclosureRefusals.NoReader.Zh, StringComparison.Ordinal);
        Assert.Equal(0, await Database.First<long>($"select count(*) from disclosure"));
        Assert.Equal(
            DisclosureRefusals.Whom,
            await SendAsync(Code(), _personnel.Id, ["一", "二", "三", "四", "五", "六"])
        );
    }

    [Fact]
    public async Task An_unknown_unit_goes_to_the_root_and_a_virtual_branch_to_its_county()
    {
        var under = await ReaderAsync("纪三", _personnel, _group);
        Assert.Null(await SendAsync(Code(), null, ["贾正经"]));
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Single((await ListAsync(_groupReader)).Own);
        await SeesNothingAsync(under, _organsReader);

        var id = Scene.Id("v-");
        await Database.Execute(
            $"insert into node (id, kind, name, path, created_at) values ({id}, 'Virtual', '夜跑', '/' || {id} || '/', 0)"
        );
        await Database.Execute(
            $"""
            insert into virtual_branch (node, founder, founded_at, topic, about, county, state, open_joining, member_summons, members, version, seen_at)
            values ({id}, {_accused.Id}, 0, '', '', {_organs.Id}, 'Active', 1, 1, 1, 1, 0)
            """
        );
        await FileAsync(id);
        Assert.Single((await ListAsync(_organsReader)).Own);
    }

    [Fact]
    public async Task A_report_moves_up_when_the_accused_has_risen_to_its_desk()
    {
        var id = await FileAsync();
        await PostAsync(_accused, _organs, Role.Deputy);
        using var reading = await UnlockAsync(_organsReader);
        Assert.Equal(CommonRefusals.NotFound, (await Desk.Open(reading, id)).Item1);
        await SeesNothingAsync(_organsReader);
        Assert.Equal(DeskAct.MoveUp, (await OpenAsync(_groupReader, id)).Register[0].Act);
    }

    [Fact]
    public async Task A_report_moves_up_when_its_desk_has_no_reader_left()
    {
        var id = await FileAsync();
        await LeaveAsync(_organsReader);
        Assert.Single(await WaitsAsync(_groupReader));
        Assert.Equal(id, Assert.Single((await ListAsync(_groupReader)).Own).Id);
        await SeesNothingAsync(_organsReader);
    }

    [Fact]
    public async Task The_bar_follows_a_unit_that_is_merged_into_the_readers_own()
    {
        await FileAsync();
        await Database.Execute($"update node set dissolved_at = 1 where id = {_personnel.Id}");
        await Database.Execute(
            $"insert into organisation_change (at, kind, subject, version, cause, source, actor) values (1, 'Node', {_personnel.Id}, 1, 'merged', {_finance.Id}, '')"
        );
        Assert.Empty((await ListAsync(_organsReader)).Own);
        Assert.Single((await ListAsync(_groupReader)).Own);
    }

    [Fact]
    public async Task Where_every_holder_has_left_the_receipt_brings_the_report_to_their_successor()
    {
        var code = Code();
        await FileAsync(code: code);
        await LeaveAsync(_organsReader);
        await LeaveAsync(_groupReader);
        Assert.True((await Box.Open(code))!.NoReader);

        var successor = await ReaderAsync("纪四", _factory, _group);
        Assert.False((await Box.Open(code))!.NoReader);
        await SeesNothingAsync(successor);
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Single((await ListAsync(successor)).Own);
    }

    [Fact]
    public async Task A_new_reader_gets_old_reports_from_a_colleague_but_never_one_that_names_them()
    {
        var id = await FileAsync();
        await FileAsync(names: ["纪新"]);
        // A post at the desk would bar the desk itself, so the one that names them moves up.
        var newcomer = await ReaderAsync("纪新", _finance, _organs);
        await SeesNothingAsync(newcomer);
        Assert.Equal(new NewReader(newcomer.Id, "纪新", 1), Assert.Single((await ListAsync(_organsReader)).NewReaders));

        using var reading = await UnlockAsync(_organsReader);
        await Desk.HandOver(reading, newcomer.Id);
        Assert.Equal(id, Assert.Single((await ListAsync(newcomer)).Own).Id);
    }

    [Fact]
    public async Task A_report_sent_at_23_40_arrives_at_midnight_with_tomorrows_date_and_so_does_an_addition_at_its_hour()
    {
        var code = Code();
        _clock.Advance(new TimeSpan(13, 20, 0));
        Assert.Null(await SendAsync(code, _personnel.Id, []));
        _clock.Advance(TimeSpan.FromSeconds(1_199));
        await SeesNothingAsync(_organsReader, _groupReader);
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Single(await WaitsAsync(_organsReader));
        var line = Assert.Single((await ListAsync(_organsReader)).Own);
        Assert.Equal(new DateOnly(2026, 11, 3), line.Day);

        Assert.Null(await Box.Add(code, new(code, "r-1", "还有一件事")));
        Assert.Null(await Box.Add(code, new(code, "r-1", "还有一件事")));
        Assert.Null(await Box.AddPicture(code, [1, 2, 3]));
        Assert.True(await OpenAsync(_organsReader, line.Id) is { Texts.Length: 1, Pictures: [] });
        Assert.False((await ListAsync(_organsReader)).Own[0].Unread);
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.True((await ListAsync(_organsReader)).Own[0].Unread);
        Assert.True(await OpenAsync(_organsReader, line.Id) is { Texts.Length: 2, Pictures.Length: 1 });
    }

    [Fact]
    public async Task The_same_code_gives_one_report_however_often_it_is_sent_and_a_report_takes_20_pictures()
    {
        var code = Code();
        Assert.All(
            await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => SendAsync(code, _personnel.Id, []))),
            Assert.Null
        );
        Assert.Equal(1, await Database.First<long>($"select count(*) from disclosure"));
        for (byte nth = 0; nth < 20; nth++)
        {
            Assert.Null(await Box.AddPicture(code, [nth]));
        }

        Assert.Null(await Box.AddPicture(code, [0]));
        Assert.Equal(DisclosureRefusals.Pictures, await Box.AddPicture(code, [20]));
        Assert.Null(await Box.Open(Code()));
    }

    [Fact]
    public async Task Access_closes_after_15_idle_minutes_and_the_recovery_code_replaces_a_forgotten_passphrase()
    {
        var (keys, reader) = (Get<ReaderKeys>(), await ActorAsync(_organsReader));
        var recovery = (await keys.Set(reader.Member, "s", Passphrase, Passphrase, false)).Item2!.Recovery;
        var id = await FileAsync();
        Assert.Null(await keys.Unlock(reader.Member, "s", "a guess"));
        var token = (await keys.Unlock(reader.Member, "s", Passphrase))!.Token;
        Assert.Null(await keys.Resume(reader, "s", "a guess"));
        foreach (var (minutes, open) in new[] { (14, true), (14, true), (15, false) })
        {
            _clock.Advance(TimeSpan.FromMinutes(minutes));
            using var reading = await keys.Resume(reader, "s", token);
            Assert.Equal(open, reading is not null);
        }

        Assert.Equal(
            DisclosureRefusals.Passphrase,
            (await keys.Set(reader.Member, "s", "another", Code(), false)).Item1
        );
        using var recovered = await keys.Resume(
            reader,
            "s",
            (await keys.Set(reader.Member, "s", "another", recovery, false)).Item2!.Token
        );
        Assert.NotNull((await Desk.Open(recovered!, id)).Item2);
        Assert.Equal(
            DisclosureRefusals.Passphrase,
            (await keys.Set(reader.Member, "s", "a third", recovery, false)).Item1
        );

        Assert.Null((await keys.Set(reader.Member, "s", Passphrase, null, anew: true)).Item1);
        await SeesNothingAsync(_organsReader);
        Assert.Single((await ListAsync(_groupReader)).Own);
    }

    [Fact]
    public async Task Rows_tell_neither_in_which_order_reports_came_nor_at_which_moment()
    {
        for (var nth = 0; nth < 12; nth++)
        {
            await SendAsync(Code(), _personnel.Id, []);
        }

        await CheckAsync();
        await FileAsync();
        await Get<DisclosureRounds>().Tick();
        await CheckAsync();

        async Task CheckAsync()
        {
            var ids = await Database.Query<string>($"select id || substr(desk, 1, 0) from disclosure");
            Assert.Single(await Database.Query<long>($"select distinct length(file) from disclosure"));
            if (Database.Product == "postgres")
            {
                Assert.Single(
                    await Database.Query<string>(
                        $"select cast(xmin as text) from disclosure union select cast(xmin as text) from disclosure_key"
                    )
                );
                // New rows fill the gaps of old ones, so only those of one page stand in the order of their ids.
                Assert.True(
                    ids.Zip(ids.Skip(1)).Count(static it => string.CompareOrdinal(it.First, it.Second) > 0) <= 2
                );
            }
            else
            {
                Assert.Equal(ids.Order(StringComparer.Ordinal), ids);
            }
        }
    }

    private static string Code() => Guid.NewGuid().ToString("N")[..20].ToUpperInvariant();

    private static RosterNode Node(RosterNode parent, string name)
    {
        var id = Scene.Id("b-");
        return new RosterNode(id, parent.Id, NodeKind.GeneralBranch, name, $"{parent.Path}{id}/");
    }

    private T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    private Task WriteAsync(RosterPlan plan) => new RosterWriter(Database, _clock).ImportAsync(plan);

    private Task PostAsync(RosterMember member, RosterNode node, Role role) =>
        WriteAsync(RosterPlan.Empty with { Offices = [new RosterOffice(member.Id, role, node.Id)] });

    private Task<int> LeaveAsync(RosterMember member) =>
        Database.Execute($"update office set until = {_clock.GetUtcNow()} where member = {member.Id}");

    private async Task<RosterMember> OfficerAsync(string name, RosterNode home, RosterNode node, Role role)
    {
        var member = Scene.Person(home.Id, name);
        await WriteAsync(
            RosterPlan.Empty with
            {
                Members = [member],
                Offices = [new RosterOffice(member.Id, role, node.Id)],
            }
        );
        return member;
    }

    private async Task<RosterMember> ReaderAsync(string name, RosterNode home, RosterNode desk)
    {
        var member = await OfficerAsync(name, home, desk, Role.Discipline);
        Assert.Null((await Get<ReaderKeys>().Set(member.Id, member.Id, Passphrase, null, false)).Item1);
        return member;
    }

    private async Task<Actor> ActorAsync(RosterMember member) =>
        (await Get<IOrganisationStore>().Actor(member.Id, Scene.None))!;

    private Task<Refusal?> SendAsync(string code, string? unit, string[] names) =>
        Box.File(code, new FileDisclosure(null, unit, "某单位", names, Said, "郝仁", "13900139000"));

    /// <summary>Sends one and waits for its hour.</summary>
    private async Task<string> FileAsync(string? unit = null, string[]? names = null, string? code = null)
    {
        Assert.Null(await SendAsync(code ??= Code(), unit ?? _personnel.Id, names ?? ["贾正经"]));
        _clock.Advance(TimeSpan.FromHours(1));
        return DisclosureStore.IdOf(code);
    }

    private async Task<OpenReaderKey> UnlockAsync(RosterMember member) =>
        (
            await Get<ReaderKeys>()
                .Resume(
                    await ActorAsync(member),
                    member.Id,
                    (await Get<ReaderKeys>().Unlock(member.Id, member.Id, Passphrase))!.Token
                )
        )!;

    private async Task<DisclosureList> ListAsync(RosterMember member)
    {
        using var reading = await UnlockAsync(member);
        return await Desk.List(reading);
    }

    private async Task<DisclosureView> OpenAsync(RosterMember member, string id)
    {
        using var reading = await UnlockAsync(member);
        return (await Desk.Open(reading, id)).Item2!;
    }

    private async Task<IEnumerable<WorkItem>> WaitsAsync(RosterMember member) =>
        await Get<DisclosureWorklist>().GetWorkItems(await ActorAsync(member), _clock.GetUtcNow(), Scene.None);

    private async Task SeesNothingAsync(params RosterMember[] members)
    {
        foreach (var member in members)
        {
            Assert.Empty(await WaitsAsync(member));
            Assert.True(await ListAsync(member) is { Own: [], Below: [], NewReaders: [] });
        }
    }
}
