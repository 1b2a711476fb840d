using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Platform.Core;

/// <summary>What becomes of a value that an operator sets in the console.</summary>
public enum Applies
{
    /// <summary>Every node follows within seconds.</summary>
    AtOnce,

    /// <summary>It is stored, and each node takes it at its next start.</summary>
    AfterRestart,

    /// <summary>The console only shows it: it is set on the server.</summary>
    OnServer,
}

/// <summary>
/// Marks an options class: each of its public properties is the setting <c>name:Property</c>. The hub finds the class by this
/// mark, so there is no list to keep.
/// </summary>
/// <param name="applies">
/// <see cref="Applies.AtOnce"/> only where nobody keeps a copy of a value: the properties change under their readers.
/// </param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class SectionAttribute(string name, Applies applies) : Attribute
{
    public string Name => name;

    public Applies Applies => applies;
}

/// <summary>A property that differs from its section.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AppliesAttribute(Applies applies) : Attribute
{
    public Applies Applies => applies;
}

/// <summary>Bounds of a number, or of a span in seconds. Without them it may be anything from 0 up.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BetweenAttribute(double min, double max) : Attribute
{
    public double Min => min;

    public double Max => max;
}

/// <summary>An options class and its settings.</summary>
public abstract class Section
{
    private protected Section(Type options)
    {
        var mark = options.GetCustomAttribute<SectionAttribute>()!;
        Name = mark.Name;
        Settings = [.. Setting.GetAll(options, mark.Name, mark.Applies)];
    }

    public string Name { get; }

    public IReadOnlyList<Setting> Settings { get; }

    public static IEnumerable<Section> In(IEnumerable<Type> types) =>
        types
            .Where(static type =>
                type is { IsClass: true, IsNested: false } && type.IsDefined(typeof(SectionAttribute), inherit: false)
            )
            .Select(static type => (Section)Activator.CreateInstance(typeof(Section<>).MakeGenericType(type))!);

    /// <summary>Binds the options to their settings.</summary>
    public abstract void AddTo(IServiceCollection services);

    /// <summary>The options as everybody in this process reads them.</summary>
    public abstract object Running(IServiceProvider services);

    /// <summary>What keeps a hub from starting with the settings of these services.</summary>
    public abstract IReadOnlyList<Bilingual> Faults(IServiceProvider services);

    /// <summary>Why a hub would not start with these values, and the defaults for the rest.</summary>
    internal abstract Refusal? Check(IServiceProvider services, IEnumerable<(Setting Setting, string Value)> values);
}

internal sealed class Section<T>() : Section(typeof(T))
    where T : class, new()
{
    public override void AddTo(IServiceCollection services)
    {
        services.AddSingleton<Section>(this);
        services.AddOptions<T>().BindConfiguration(Name).ValidateOnStart();
        services.AddSingleton<IValidateOptions<T>>(new ChannelSettings<T>(Name));
    }

    public override object Running(IServiceProvider services) => services.GetRequiredService<IOptions<T>>().Value;

    public override IReadOnlyList<Bilingual> Faults(IServiceProvider services)
    {
        var options = new OptionsFactory<T>(
            services.GetServices<IConfigureOptions<T>>(),
            services.GetServices<IPostConfigureOptions<T>>(),
            validations: []
        ).Create(Options.DefaultName);
        return options is IChannelSettings settings ? [.. settings.Faults(Name)] : [];
    }

    internal override Refusal? Check(IServiceProvider services, IEnumerable<(Setting Setting, string Value)> values)
    {
        var options = new T();
        foreach (var (setting, value) in values)
        {
            setting.Write(options, value);
        }

        return services
            .GetServices<IValidateOptions<T>>()
            .Any(check => check.Validate(Options.DefaultName, options).Failed)
            ? ((options as IChannelSettings)?.Faults(Name) ?? []).Aggregate(SettingRefusals.Incomplete, Explain)
            : null;
    }

    private Refusal Explain(Refusal refusal, Bilingual fault)
    {
        var named = refusal.And($"{fault.Zh.TrimEnd('。')}。", $"{fault.En.TrimEnd('.')}.");
        return Settings.Any(it =>
            it.Applies == Applies.OnServer && fault.En.StartsWith($"{it.Key} ", StringComparison.Ordinal)
        )
            ? named.And(
                "它只能在服务器上设置：请先写入 hub.json 并重启。",
                "It can only be set on the server: put it into hub.json and restart first."
            )
            : named;
    }
}

public static class Sections
{
    /// <summary>Binds every options class among the types.</summary>
    public static void AddSections(this IServiceCollection services, IEnumerable<Type> types)
    {
        foreach (var section in Section.In(types))
        {
            section.AddTo(services);
        }
    }
}
