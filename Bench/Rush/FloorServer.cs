using System.CommandLine;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Bench.Rush;

/// <summary>What the hub answered in the recording.</summary>
/// <param name="Joins">The call that joins the group.</param>
/// <param name="Listens">The call that brings one frame of sound.</param>
/// <param name="Tls">The certificate and its key, or nothing behind nginx.</param>
internal sealed record FloorScript(
    Dictionary<string, Reply> Replies,
    JsonElement[] Results,
    int Joins,
    int Listens,
    byte[] Sound,
    string[] Tls
);

/// <summary>SignalR's methods are fixed when it is compiled, so the recorded calls come to one method, by their number.</summary>
internal sealed class FloorHub(FloorScript script) : Hub
{
    public async Task<JsonElement> Call(int nth, JsonElement arguments)
    {
        if (nth == script.Joins)
        {
            await Groups.AddToGroupAsync(Context.ConnectionId, $"{arguments[0]}");
        }

        if (nth == script.Listens)
        {
            await Clients.Caller.SendAsync("sound", script.Sound);
        }

        return script.Results[nth];
    }
}

/// <summary><c>floor-server</c>: bare Kestrel with plain SignalR, which knows nobody and stores nothing.</summary>
internal static class FloorServer
{
    public const string Name = "floor-server";

    public static Command Create()
    {
        var script = new Argument<string>("script");
        var command = new Command(Name, "serve a recorded visit") { Hidden = true, Arguments = { script } };
        command.SetAction(
            (parsed, cancellation) =>
                ServeAsync(
                    JsonSerializer.Deserialize<FloorScript>(File.ReadAllText(parsed.GetRequiredValue(script)))!,
                    cancellation
                )
        );
        return command;
    }

    private static async Task ServeAsync(FloorScript script, CancellationToken cancellation)
    {
        // As the hub's own start does.
        ThreadPool.SetMinThreads(3, 3);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen =>
            {
                kestrel.AddServerHeader = false;
                if (script.Tls is [var certificate, var key])
                {
                    listen.UseHttps(
                        new HttpsConnectionAdapterOptions
                        {
                            ServerCertificate = X509Certificate2.CreateFromPemFile(certificate, key),
                        }
                    );
                }
            }));
        builder
            .Services.AddSingleton(script)
            .AddSignalR()
            .AddJsonProtocol(static json =>
                json.PayloadSerializerOptions.Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping
            );
        await using var app = builder.Build();
        app.Use(
            (context, next) =>
                script.Replies.TryGetValue(
                    context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget,
                    out var reply
                )
                    ? AnswerAsync(context.Response, reply)
                    : next(context)
        );
        app.UseRouting();
        app.MapHub<FloorHub>("/hub");
        await app.StartAsync(cancellation);
        Console.WriteLine($"listening on {app.Urls.First()}");
        await app.WaitForShutdownAsync(cancellation);
    }

    private static async Task AnswerAsync(HttpResponse response, Reply reply)
    {
        response.StatusCode = reply.Status;
        foreach (var (name, value) in reply.Headers)
        {
            response.Headers.Append(name, value);
        }

        if (reply.Body.Length > 0)
        {
            response.ContentLength = reply.Body.Length;
            await response.BodyWriter.WriteAsync(reply.Body);
        }
    }
}
