using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Core;
using Platform.Storage;
using Silo.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>The id in a refusal finds the log's entry. The hub is this class's own, because it loses a table.</summary>
public sealed class FaultIdTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_route_and_a_hub_method_answer_with_the_id_of_the_entry()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, member.Token, hub.Origin);
        await hub.Services.GetRequiredService<HubDatabase>().Execute($"alter table gathering rename to lost");

        var reply = await member.GetAsync("/api/today");
        var answer = await socket.InvokeAsync("Join", $"\"{Ids.New("g-")}\"", "null", "null");

        reply.Expect(HttpStatusCode.ServiceUnavailable);
        AssertLogged(JsonElement.Parse(reply.Text));
        AssertLogged(answer.GetProperty("refusal"));
    }

    [Fact]
    public async Task So_does_a_commit_that_fails()
    {
        var commands = hub.Services.GetRequiredService<CommandRunner>();

        Sql[] wrong =
        [
            $"update member set rowid = 'no number'",
            $"update member set name = null",
            $"delete from audit",
        ];
        foreach (var statement in wrong)
        {
            var refusal = await commands.Run(new Changes().May(statement));

            Assert.Matches($@"fault {refusal?.FaultId}, occurrence 1\): \S+ \(SQL", hub.Logs.Text);
        }
    }

    [Fact]
    public void An_exception_that_a_library_logs_loses_its_messages_and_its_repeats()
    {
        using var capture = new LogCapture();
        using var provider = new FaultReportingProvider(capture);
        var (library, fault) = (provider.CreateLogger("Orleans"), new IOException("张三", new FormatException("李四")));

        for (var repeat = 0; repeat < 3; repeat++)
        {
            library.Log(LogLevel.Warning, default, fault, fault, static (it, _) => $"Activation failed: {it}");
        }

        Assert.Matches(
            @"(?s)Activation failed.*fault \w{8}.*IOException.*FormatException",
            Assert.Single(capture.Entries)
        );
        Assert.DoesNotMatch("张三|李四", capture.Text);
    }

    private void AssertLogged(JsonElement refusal) =>
        Assert.Matches(
            $@"fault {refusal.GetProperty("faultId")}, occurrence 1\): \S+ \((SQLite 1|SQLSTATE 42P01)\)(\n.*)+? +at Grains\.",
            hub.Logs.Text
        );
}
