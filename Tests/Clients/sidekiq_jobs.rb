# Jobs for two queues, of which Sidekiq processes only the default one. usage: sidekiq -r ./sidekiq_jobs.rb
require "sidekiq"

class Report
  include Sidekiq::Worker
  def perform; end
end

Thread.new do
  loop do
    ENV.fetch("QUEUES", "default reports").split.each { |queue| Report.set(queue: queue).perform_async }
    sleep 0.2
  end
end
