using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;

namespace Grains.Tests.Registry;

public sealed class SqliteDevelopmentTests(SqliteGrains hub) : DevelopmentSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresDevelopmentTests(PostgresGrains hub) : DevelopmentSuite(hub), IClassFixture<PostgresGrains>;

public abstract class DevelopmentSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    private DateOnly Today => new HubCalendar().DateOf(hub.Clock.GetUtcNow());

    [Fact]
    public async Task A_step_changes_file_and_standing_together_and_each_is_on_record()
    {
        var person = await _people.PersonAsync(Category.Guest, Relation.Unknown);
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Applied, Today.AddYears(-3), _people.Above));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Activist, Today.AddYears(-2), _people.Above));
        Assert.Equal(
            "development.training",
            (await TakeAsync(person.Member, DevelopmentStep.Candidate, Today.AddYears(-1).AddDays(-1)))?.Rule
        );
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Candidate, Today.AddYears(-1), _people.Above));
        await KnownFromAsync(person, Today.AddYears(2));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Admitted, Today, _people.Above));
        var standing = (await _people.StandingAsync(person.Member))!;
        Assert.Equal(
            (Category.Probationary, Relation.Registered, 4L),
            (standing.Category, standing.Relation, standing.Version)
        );
        Assert.Equal(
            4,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from development_step where member = @Member",
                new { person.Member }
            )
        );
        Assert.Equal(
            4,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from organisation_change where subject = @Member and cause = 'development'",
                new { person.Member }
            )
        );
        Assert.Equal(
            1,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from membership where member = @Member and kind = 'Home' and until is null",
                new { person.Member }
            )
        );

        hub.Clock.Advance(TimeSpan.FromDays(366));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Converted, Today, _people.Above));
        Assert.Null(
            Rights.Authorize((await _people.StandingAsync(person.Member))!.Category, Relation.Registered, Right.Vote)
        );
    }

    [Fact]
    public async Task Of_many_officers_who_take_the_same_step_at_once_one_is_on_record()
    {
        var person = await _people.PersonAsync(Category.Applicant, Relation.Unknown);
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 5).Select(_ => TakeAsync(person.Member, DevelopmentStep.Activist, Today))
        );
        Assert.Single(answers, static refusal => refusal is null);
        Assert.Equal(Category.Activist, (await _people.StandingAsync(person.Member))!.Category);
    }

    [Fact]
    public async Task A_retry_after_a_lost_answer_takes_no_second_step()
    {
        var person = await _people.PersonAsync(Category.Applicant, Relation.Unknown);
        var step = Step(DevelopmentStep.Activist, Today);
        hub.Commits.BreakAfter();
        Assert.Equal(
            CommonRefusals.Uncertain.Rule,
            (await Development.Take(_people.Officer, person.Member, step))?.Rule
        );
        await hub.UpAsync();
        Assert.Null(await Development.Take(_people.Officer, person.Member, step));
        Assert.Equal(1, (await _people.StandingAsync(person.Member))!.Version);
    }

    [Fact]
    public async Task Only_who_keeps_the_files_takes_steps_and_nobody_for_themselves()
    {
        var person = await _people.PersonAsync(Category.Applicant, Relation.Unknown);
        Assert.Equal(
            "request.not-found",
            (await TakeAsync(person.Member, DevelopmentStep.Activist, Today, _people.Member))?.Rule
        );
        Assert.Equal("development.self", (await TakeAsync(_people.Officer.Member, DevelopmentStep.Ended, Today))?.Rule);
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Activist, Today, _people.Above));
    }

    [Fact]
    public async Task S18_a_branch_makes_nobody_a_member_and_dates_nothing_before_the_hub_knew_the_person()
    {
        var person = await _people.PersonAsync(Category.Applicant, Relation.Unknown);
        Assert.Equal(
            "development.early",
            (await TakeAsync(person.Member, DevelopmentStep.Activist, Today.AddYears(-2)))?.Rule
        );
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Activist, Today));
        hub.Clock.Advance(TimeSpan.FromDays(366));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Candidate, Today));
        Assert.Equal("development.above", (await TakeAsync(person.Member, DevelopmentStep.Admitted, Today))?.Rule);
        Assert.Equal(
            "admission.not-history",
            (await TakeAsync(person.Member, DevelopmentStep.Admitted, Today, _people.Above))?.Rule
        );
        await KnownFromAsync(person, Today.AddDays(1));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Admitted, Today, _people.Above));
        hub.Clock.Advance(TimeSpan.FromDays(366));
        foreach (var step in new[] { DevelopmentStep.Converted, DevelopmentStep.Ended })
        {
            Assert.Equal("development.above", (await TakeAsync(person.Member, step, Today))?.Rule);
        }

        Assert.Equal(Category.Probationary, (await _people.StandingAsync(person.Member))!.Category);
    }

    [Fact]
    public async Task An_imported_probationer_with_a_joining_date_is_converted()
    {
        var person = await _people.PersonAsync(Category.Probationary);
        Assert.Equal(
            DevelopmentRefusals.Probation,
            await TakeAsync(person.Member, DevelopmentStep.Converted, new(2002, 6, 30), _people.Above)
        );
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Converted, new(2002, 7, 5), _people.Above));
        Assert.Equal(new DateOnly(2002, 7, 1), (await Development.File(person.Member, Category.Full)).FullSince);
    }

    [Fact]
    public async Task A_file_that_another_change_overtook_counts_its_time_anew()
    {
        var person = await _people.PersonAsync(Category.Applicant, Relation.Unknown);
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Activist, Today.AddYears(-2), _people.Above));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.SteppedBack, Today.AddYears(-1), _people.Above));
        Assert.Null(await TakeAsync(person.Member, DevelopmentStep.Activist, Today));
        Assert.Equal("development.training", (await TakeAsync(person.Member, DevelopmentStep.Candidate, Today))?.Rule);
    }

    private DevelopmentService Development => hub.Services.GetRequiredService<DevelopmentService>();

    // History from paper is only what happened before this day.
    private async Task KnownFromAsync(Actor person, DateOnly day) =>
        await hub.Database.Execute(
            $"update member set created_at = {new HubCalendar().At(day, TimeOnly.MinValue)} where id = {person.Member}"
        );

    private static TakeStep Step(DevelopmentStep step, DateOnly day) =>
        new(
            People.Request(),
            step,
            day,
            "支部大会记录",
            "考察",
            Paper: new PaperHistory(new(9, 9, 9), new(5, 5, 5), day)
        );

    private Task<Refusal?> TakeAsync(string member, DevelopmentStep step, DateOnly day, Actor? actor = null) =>
        Development.Take(actor ?? _people.Officer, member, Step(step, day));
}
