using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

/// <summary>The work of choosing a member's questions, in SQLite's steps, before and after years of answers.</summary>
public sealed class QuizWorkTests(MeteredSqliteGrains hub) : IClassFixture<MeteredSqliteGrains>
{
    [Fact]
    public async Task Choosing_questions_costs_no_more_after_years_of_answers()
    {
        var scene = await new StudyFixture(hub).SetAsync();
        var reader = await scene.MemberAsync(scene.Branch);
        var question = new QuizQuestion("question-number-1", "第一题", ["一", "二"], 0, "因为第一项是对的");
        await scene.PublishAsync(scene.Branch, StudyFixture.Text("党龄") with { Questions = [question] });
        var quiz = hub.Services.GetRequiredService<Quiz>();
        var today = HubCalendar.Usual.DateOf(hub.Clock.Now());
        await ChooseAsync();
        var young = await hub.StepsAsync(ChooseAsync);

        await hub.Database.Execute(
            $"""
            insert into quiz_answer (member, day, nth, question, choice, correct, at)
            with recursive n (ago) as (select 1 union all select ago + 1 from n where ago < 1000)
            select {reader.Member}, date({today}, -ago || ' days'), 1, 's-old/' || ago, 0, 1, 0 from n
            """
        );
        var old = await hub.StepsAsync(ChooseAsync);

        Assert.InRange(old, 1, young * 1.1);

        async Task ChooseAsync() => Assert.Equal(2, await quiz.PointsInReach(reader, today, default));
    }
}
