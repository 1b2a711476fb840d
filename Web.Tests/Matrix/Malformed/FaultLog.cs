using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Web.Tests.Matrix.Malformed;

/// <summary>The errors that a hub logs, and its warnings that name an exception.</summary>
internal sealed class FaultLog : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _lines = new();

    public IEnumerable<string> Take()
    {
        while (_lines.TryDequeue(out var line))
        {
            yield return line;
        }
    }

    // Orleans complains of a busy machine. What a grain throws reaches its caller anyway.
    public ILogger CreateLogger(string categoryName) =>
        categoryName.StartsWith("Orleans", StringComparison.Ordinal) ? NullLogger.Instance : this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        var line = IsEnabled(logLevel) ? $"{formatter(state, exception)} {exception}" : "";
        // Kestrel's own warning about a connection that ends after its answer (dotnet/aspnetcore#52324).
        var isKestrels =
            line.StartsWith("Connection processing ended abnormally", StringComparison.Ordinal)
            && line.Contains("Reading is already in progress", StringComparison.Ordinal);
        if (logLevel >= LogLevel.Error || (line.Contains("Exception", StringComparison.Ordinal) && !isKestrels))
        {
            _lines.Enqueue(line);
        }
    }

    public void Dispose() { }
}
