using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Platform.Http;

namespace Bench.SignIn;

/// <summary>One person's way through the sign-in page, which asks again by itself while the hub is crowded.</summary>
internal sealed record SignInVisit(bool IsIn, int Repeated, int Milliseconds)
{
    /// <summary>As in SignIn.vue.</summary>
    private const int MaxRepeats = 20;
    private static readonly string[] ReadByPage = ["/api/me", "/api/setup", "/api/sign-in/providers"];

    public static async Task<SignInVisit> MakeAsync(
        string url,
        string number,
        string password,
        CancellationToken cancellation
    )
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        http.DefaultRequestHeaders.Add(OwnOrigin.Header, "1");
        foreach (var path in ReadByPage)
        {
            using var read = await http.GetAsync(new Uri(path, UriKind.Relative), cancellation);
            if (read.StatusCode is not (HttpStatusCode.OK or HttpStatusCode.Unauthorized))
            {
                return new SignInVisit(false, 0, 0);
            }
        }

        var tapped = Stopwatch.StartNew();
        for (var repeated = 0; ; repeated++)
        {
            using var answer = await http.PostAsJsonAsync("/api/sign-in", new { number, password }, cancellation);
            var isCrowded =
                answer.StatusCode == HttpStatusCode.TooManyRequests
                || (await answer.Content.ReadAsStringAsync(cancellation)).Contains(
                    "\"hub.busy\"",
                    StringComparison.Ordinal
                );
            if (!isCrowded || repeated == MaxRepeats)
            {
                return new SignInVisit(answer.IsSuccessStatusCode, repeated, (int)tapped.ElapsedMilliseconds);
            }

            await Task.Delay(answer.Headers.RetryAfter!.Delta!.Value, cancellation);
        }
    }
}
