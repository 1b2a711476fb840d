using System.Text.Json;
using Modules.Study;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class StudyObjects(Setting on)
{
    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["study", "quiz", "answer"] => QuizAsync(),
            [] when on.Operation.Row == "TakeBack" => ReflectionAsync(),
            _ => Task.CompletedTask,
        };

    private async Task QuizAsync()
    {
        var (id, member) = (Moves.NewId("q-"), Tenant.Member.Id);
        var body = JsonSerializer.Serialize(new QuizQuestion(id, "预备期多长？", ["一年", "两年"], 0, "见党章"));
        await on.Database.Execute(
            $"insert into quiz_question (id, item, body) values ({id}, {on.Scene.Study}, {body})"
        );
        await on.Database.Execute($"delete from quiz_answer where member = {member}");
        await on.Database.Execute(
            $"insert into quiz_answer (member, day, nth, question) values ({member}, {on.Today}, 1, {id})"
        );
        on.Given["day"] = $"{on.Today:O}";
    }

    private async Task ReflectionAsync()
    {
        using var member = await on.Hub.CallAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(on.Hub.Origin, member.Token, on.Hub.Origin);
        var posted = await socket.InvokeAsync(
            "Post",
            $"\"{on.Scene.Study}\"",
            """{"clientId":"c-1","text":"学有所得"}"""
        );
        Assert.Equal("ok", HubSocket.OutcomeOf(posted));
        on.Given["seq"] = posted.GetProperty("seq").GetInt64();
    }
}
