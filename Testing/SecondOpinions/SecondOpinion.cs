using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Testing;

/// <summary>
/// Runs a script of this folder, which uses somebody else's implementation of a protocol. Hub and its simulator have the
/// same authors, so only this can show that both are wrong. Building Web.Tests installs the packages.
/// </summary>
public sealed class SecondOpinion : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private readonly Process _node;
    private readonly Task<string> _errors;

    /// <param name="script">Such as <c>calendar.mjs</c>.</param>
    public SecondOpinion(string script)
    {
        var start = new ProcessStartInfo("node", [script])
        {
            WorkingDirectory = Path.Combine(Repository.Root(), "Testing", "SecondOpinions"),
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Windows would take the console's code page.
            StandardInputEncoding = new UTF8Encoding(),
            StandardOutputEncoding = Encoding.UTF8,
            Environment = { ["NO_PROXY"] = "127.0.0.1,localhost", ["no_proxy"] = "127.0.0.1,localhost" },
        };
        _node = Process.Start(start)!;
        _errors = _node.StandardError.ReadToEndAsync();
    }

    /// <summary>For a script that answers one question.</summary>
    public static async Task<JsonNode> AskAsync(string script, object question)
    {
        await using var opinion = new SecondOpinion(script);
        return await opinion.AskAsync(question);
    }

    public async Task<JsonNode> AskAsync(object question)
    {
        await _node.StandardInput.WriteLineAsync(JsonSerializer.Serialize(question, JsonSerializerOptions.Web));
        return await HearAsync();
    }

    /// <summary>The script's next answer.</summary>
    public async Task<JsonNode> HearAsync() =>
        await _node.StandardOutput.ReadLineAsync().WaitAsync(Patience) is { } line
            ? JsonNode.Parse(line)!
            : throw new InvalidOperationException($"The script ended without an answer:\n{await _errors}");

    public async ValueTask DisposeAsync()
    {
        _node.Kill();
        await _node.WaitForExitAsync();
        _node.Dispose();
    }
}
