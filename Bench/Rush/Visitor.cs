using System.Diagnostics;
using System.Net;

namespace Bench.Rush;

/// <summary>One person who repeats a <see cref="Visit"/> over new TLS connections. Nothing is tried twice.</summary>
internal sealed class Visitor(RushPlan plan, string url, string token) : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private readonly LeanClient _live = new(new Tally()) { Deflates = true, Dawdles = true };

    /// <summary>Returns how long after the tap the first sound came. The socket stays open.</summary>
    public async Task<TimeSpan> ComeAsync(Visit visit, long tapped)
    {
        var handler = LoopbackTls.Handler();
        handler.MaxConnectionsPerServer = plan.Connections;
        using var http = new HttpMessageInvoker(handler);
        await StepsAsync(visit, http).WaitAsync(Patience);
        return Stopwatch.GetElapsedTime(tapped, await _live.FirstSound.WaitAsync(Patience));
    }

    public void Dispose() => _live.Dispose();

    // Requests run side by side, and a call waits for all that Chromium had asked for before it.
    private async Task StepsAsync(Visit visit, HttpMessageInvoker http)
    {
        await GetAsync(http, visit.Steps[0].Target);
        var begun = new List<Task>();
        foreach (var step in visit.Steps.Skip(1))
        {
            if (step.Arguments is null)
            {
                begun.Add(
                    step == Step.OpenSocket ? _live.ConnectAsync(url, token, default) : GetAsync(http, step.Target)
                );
                continue;
            }

            await Task.WhenAll(begun);
            if (!(await _live.CallAsync(step.Target, step.Arguments)).Ok)
            {
                throw new InvalidOperationException($"{step.Target} was refused.");
            }
        }

        await Task.WhenAll(begun);
    }

    private async Task GetAsync(HttpMessageInvoker http, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url + path)
        {
            Version = plan.Nginx ? HttpVersion.Version20 : HttpVersion.Version11,
        };
        request.Headers.TryAddWithoutValidation("Cookie", $"hub-session={token}");
        request.Headers.TryAddWithoutValidation("Accept-Encoding", "gzip, br");
        request.Headers.TryAddWithoutValidation("Sec-Fetch-Site", "same-origin");
        using var answer = await http.SendAsync(request, default);
        await answer.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null);
    }
}
